"""Settings of Sphinx, which builds a site from the Markdown pages of the repository: make docs"""

import re
from pathlib import Path
from typing import Any, List

project = "Entrain"
copyright = "the contributors to Entrain"
extensions = ["myst_parser"]
root_doc = "docs/index"
include_patterns = ["*.md", "docs/**.md", "*/README.md"]
exclude_patterns = [".*", "**/src", "target", "**/target"]
myst_enable_extensions = ["dollarmath", "html_image"]
myst_heading_anchors = 3
highlight_language = "none"
html_theme = "sphinx_rtd_theme"
html_show_sourcelink = False

# Sphinx does not know these languages of code blocks.
_PLAIN = re.compile(r"(?m)^```(csv|hocon|jshell)$")
_LINK = re.compile(r"\[([^\]]+)\]\(([^):#]+)\)")
# The navigation of the site stands in comments, which GitHub does not show.
_CONTENTS = re.compile(r"(?ms)^<!-- toctree\n(.*?)^-->$")
_REPOSITORY_PAGES = ("/issues", "/releases")


def _adapt(app: Any, name: str, source: List[str]) -> None:
    """Translates what only GitHub understands: its blocks of formulas, and links to folders or to pages of the repository."""
    folder = Path(app.srcdir, name).parent

    def link(match: "re.Match[str]") -> str:
        text, target = match.groups()
        return text if target.endswith(_REPOSITORY_PAGES) or (folder / target).is_dir() else match.group()

    source[0] = _LINK.sub(link, _PLAIN.sub("```text", source[0].replace("```math\n", "```{math}\n")))
    source[0] = _CONTENTS.sub(r"```{toctree}\n:hidden:\n\1```", source[0])


def setup(app: Any) -> None:
    app.connect("source-read", _adapt)
