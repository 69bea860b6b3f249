"""Installs the built program for Linux, for Windows in Wine, and for ARM in QEMU. All workarounds for the emulators are here."""

import os
import re
import shutil
import subprocess
import zipfile
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILT = ROOT / "cli/target/quick"
WINE = "/usr/lib/wine/wine64"
# conda-forge has no newer JDK for Windows.
JAVA_24_CLASS_VERSION = 68


@dataclass(frozen=True)
class System:
    """How to start Entrain on a system."""

    launcher: list[str]
    variables: dict[str, str]
    directory: Path

    def start(self, *command: object) -> "subprocess.Popen[str]":
        return subprocess.Popen(
            list(map(str, command)), cwd=self.directory, env=os.environ | self.variables, stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace")

    def run(self, *command: object) -> str:
        with self.start(*command) as process:
            output = process.communicate()[0]
        if process.returncode != 0:
            raise AssertionError(f"exit code {process.returncode} of {' '.join(map(str, command))}\n{output}")
        return output

    def entrain(self, *words: object) -> str:
        return self.run(*self.launcher, *words)


def install(folder: Path, jdk: "Path | None" = None) -> Path:
    """Copies the program into a folder, in the layout of an archive."""
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(BUILT / "lib", folder / "lib")
    for file in (BUILT / "entrain.jar", BUILT / "entrain.digest", ROOT / "cli/compute.options", ROOT / "cli/toolchain.sh"):
        shutil.copy(file, folder / "lib")
    shutil.copy(ROOT / "entrain", folder)
    shutil.copy(ROOT / "entrain.cmd", folder)
    if jdk:
        (folder / "runtime").symlink_to(jdk)
    return folder


def linux(cache: Path, work: Path) -> System:
    return System([str(install(cache / "linux") / "entrain")], {"ENTRAIN_JAVA_OPTS": "-XX:AOTMode=off"}, work)


def write_for_java_24(jar: Path, entries: dict[str, bytes]) -> None:
    with zipfile.ZipFile(jar, "w") as archive:
        for name, content in entries.items():
            newer = name.endswith(".class") and content[7] > JAVA_24_CLASS_VERSION
            archive.writestr(name, content[:7] + bytes([JAVA_24_CLASS_VERSION]) + content[8:] if newer else content)


def windows(cache: Path, work: Path) -> System:
    """The program is in C:/R&D/entrain, and Python in C:/conda. The launcher is the command that pip installs."""
    conda, drive = cache / "win", cache / "prefix/drive_c"
    jdk = conda / "Library/lib/jvm"
    host = System([], {
        "WINEPREFIX": str(drive.parent), "WINEDEBUG": "-all", "WINEDLLOVERRIDES": "mscoree,mshtml,winemenubuilder.exe=",
        "WINEPATH": "C:\\conda", "LC_ALL": "C.UTF-8", "CONDA_OVERRIDE_WIN": "10"}, cache)
    if not jdk.exists():
        host.run("micromamba", "create", "-y", "-p", conda, "--platform", "win-64", "-c", "conda-forge", "openjdk>=24", "python=3.11")
    if not (drive / "conda").exists():
        host.run(WINE, "winecfg", "-v", "win10")
        (drive / "conda").symlink_to(conda)
    home = install(drive / "R&D/entrain", jdk)
    for jar in home.glob("lib/entrain*.jar"):
        with zipfile.ZipFile(jar) as archive:
            entries = {name: archive.read(name) for name in archive.namelist()}
        write_for_java_24(jar, entries)
    # h5py is not available, so only the modules that run commands are usable.
    shutil.copytree(ROOT / "python", home / "python", ignore=shutil.ignore_patterns("build", "__pycache__", "__init__.py"))
    (home / "python/numpy.py").write_text("def __getattr__(name): return type(name, (), {})\n")
    # The default SecureRandom lists the network interfaces, which crashes Wine 8.
    security = jdk / "conf/security/java.security"
    settings, provider = security.read_text(), re.compile(r"(?m)^(security\.provider\.\d+=)(\w+)")
    names = iter(sorted((name for _, name in provider.findall(settings)), key=lambda name: name != "SunMSCAPI"))
    security.unlink()  # it is a hard link into the cache of micromamba
    security.write_text(provider.sub(lambda line: line[1] + next(names), settings))
    host.run("javac", "-d", cache, Path(__file__).with_name("NoTransmitFile.java"))
    write_for_java_24(home / "lib/wine.jar", {"NoTransmitFile.class": (cache / "NoTransmitFile.class").read_bytes()})
    options = (
        "-XX:ActiveProcessorCount=2 -XX:-PrintWarnings -Djava.net.preferIPv4Stack=true "
        "-Djava.system.class.loader=NoTransmitFile -Xlog:cds=off --add-opens=java.base/sun.nio.ch=ALL-UNNAMED")
    variables = host.variables | {"ENTRAIN_JAVA_OPTS": options, "PYTHONPATH": "C:/R&D/entrain/python"}
    return System([WINE, "C:/conda/python.exe", "-c", "import entrain_command; entrain_command.main()"], variables, work)


def arm(cache: Path, work: Path) -> System:
    """Debian 13's Java for ARM, on a processor with NEON but without SVE. The packages are only unpacked."""
    top = cache / "arm"
    java = top / "jdk/bin/java"
    if not java.exists():
        home = unpack_arm_java(top)
        java.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(home / "release", top / "jdk")
        java.write_text(f'#!/bin/sh\nexec qemu-aarch64 -cpu neoverse-n1 -L "{top}/root" "{home}/bin/java" "$@"\n')
        java.chmod(0o755)
    # In QEMU, the launcher sees the processor of the host, and sets options for it.
    variables = {"ENTRAIN_JAVA_OPTS": "-XX:AOTMode=off -XX:+IgnoreUnrecognizedVMOptions"}
    return System([str(install(top / "entrain", top / "jdk") / "entrain")], variables, work)


def unpack_arm_java(top: Path) -> Path:
    for folder in ("lists/partial", "archives/partial", "root/usr/lib"):
        (top / folder).mkdir(parents=True, exist_ok=True)
    host = System([], {}, top)
    mirror = host.run("apt-get", "indextargets", "--format", "$(REPO_URI)", "Label: Debian").split()[0]
    (top / "sources.list").write_text(f"deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] {mirror} trixie main\n")
    settings = {
        "Dir::Etc::SourceList": top / "sources.list", "Dir::Etc::SourceParts": "-", "Dir::State": top, "Dir::Cache": top,
        "Dir::State::status": os.devnull, "APT::Architecture": "arm64", "APT::Architectures": "arm64"}
    apt = ["apt-get", *(f"-o{key}={value}" for key, value in settings.items())]
    host.run(*apt, "update")
    host.run(*apt, "install", "-dy", "--no-install-recommends", "openjdk-25-jre-headless", "libharfbuzz0b", "libfontconfig1")
    for package in top.glob("archives/*.deb"):
        host.run("dpkg-deb", "--extract", package, "root")
    host.run("ln", "-sfn", "usr/lib", "root/lib")
    home = top / "root/usr/lib/jvm/java-25-openjdk-arm64"
    for link in [file for file in home.rglob("*") if file.is_symlink() and file.readlink().is_absolute()]:
        host.run("ln", "-sfn", f"{top}/root{link.readlink()}", link)
    return home
