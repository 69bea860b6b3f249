"""Runs the Python of each how-to guide: run_guides.py [PAGE...]. A page continues with the names of those before it."""

import re
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGES = ("study", "recordings", "perturbations", "analysis", "export", "sweeps", "connectomes")


def code(page: str) -> str:
    return "\n".join(re.findall(r"(?ms)^```python\n(.*?)^```$", (ROOT / f"docs/how-to/{page}.md").read_text(encoding="utf-8")))


def main(pages: "list[str]") -> None:
    for example, folder in (("two-areas", "two-areas"), ("recording", "session")):
        subprocess.run([sys.executable, ROOT / f"examples/{example}/make_session.py", folder], check=True)
    shutil.copytree(ROOT / "examples/connectome", "my-connectome")
    names: "dict[str, object]" = {}
    for page in pages:
        Path(f"{page}.py").write_text(code(page), encoding="utf-8")
        exec(compile(code(page), f"{page}.py", "exec"), names)
        print("done:", page, flush=True)


if __name__ == "__main__":
    main(sys.argv[1:] or list(PAGES))
