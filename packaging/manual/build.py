"""Makes HTML of docs/ with Sphinx. Usage: build.py REPOSITORY WORK [--lenient]; the result is WORK/html.

The pages are written to be read in the repository, so Sphinx gets a copy with a table of contents, with pictures for the
diagrams, and with the files outside docs/ to which the pages link. With --lenient, whatever may be due to the version of
Sphinx or of the theme is only a warning.
"""

import hashlib
import html
import os
import re
import shutil
import sys
from pathlib import Path

from sphinx.cmd.build import build_main

import diagrams

HERE = Path(__file__).resolve().parent
ROOT, WORK = (Path(argument).resolve() for argument in sys.argv[1:3])
LENIENT = "--lenient" in sys.argv[3:]
DOCS, SOURCE, HTML = ROOT / "docs", WORK / "source", WORK / "html"
PROJECT_PAGES = [ROOT / name for name in ("CHANGELOG.md", "SECURITY.md", "CONTRIBUTING.md")]
SECOND_BOOK = DOCS / "6-understand/README.md"
FENCE = re.compile(r"(^ *```.*?^ *```$)", re.M | re.S)
LINK = re.compile(r"\[([^\[\]]*)\]\((?![a-z]+:|#)([^)#\s]+)(#[^)\s]*)?\)")


def place(file):
    """Where a file of the repository lies in the copy."""
    if file in (DOCS / "README.md", ROOT / "README.md"):
        return SOURCE / "index.md"
    if DOCS in file.parents:
        return SOURCE / file.relative_to(DOCS) / ("index.md" if file.is_dir() else "")
    return SOURCE / file.name if file in PROJECT_PAGES else SOURCE / "files" / file.relative_to(ROOT)


def write(file, text):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)


def relink(page, link):
    target = (page.parent / link[2]).resolve()
    if not target.exists():
        sys.exit(f"{page}: the link to {link[2]} leads nowhere")
    if DOCS not in target.parents and place(target).parent != SOURCE:
        if target.is_dir() or target.suffix == ".md":
            return f"{link[1]} (`{target.relative_to(ROOT)}` in the sources)"
    if target.is_dir():
        write(place(target), f"# {target.name.capitalize()}\n" + contents(sorted(target.glob("*.md")), ":maxdepth: 1"))
    elif target.suffix != ".md":
        place(target).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(target, place(target))
    return f"[{link[1]}]({os.path.relpath(place(target), place(page).parent)}{link[3] or ''})"


def draw(page, block):
    lines = block.splitlines()[1:-1]
    name = hashlib.sha256(block.encode()).hexdigest()[:12] + ".svg"
    try:
        write(place(page).with_name(name), diagrams.svg(lines))
    except ValueError as problem:
        sys.exit(f"{page}: packaging/manual/diagrams.py cannot draw this line of a diagram: {problem}")
    return f"```{{image}} {name}\n:class: diagram\n:alt: Diagram\n```"


def copy(page):
    parts = FENCE.split(page.read_text())
    parts[0::2] = [LINK.sub(lambda link: relink(page, link), prose) for prose in parts[0::2]]
    parts[1::2] = [draw(page, block) if block.startswith("```mermaid") else block for block in parts[1::2]]
    write(place(page), "".join(parts))


def contents(pages, *options):
    names = ["/" + str(place(page).relative_to(SOURCE).with_suffix("")) for page in pages]
    return "\n".join(["", "```{toctree}", *options, "", *names, "```", ""])


def in_order(folder, base, text):
    """The pages of a folder: first those to which a text in the folder base links, in that order."""
    named = [(base / link[2]).resolve() for link in LINK.finditer(text)]
    pages = dict.fromkeys(named + sorted(folder.glob("*.md")))
    return [page for page in pages if page.parent == folder and page != SECOND_BOOK]


def sidebar():
    """One group for each numbered part of the first page. The contributors' book is one entry, which unfolds."""
    text = ""
    for number, title, part in re.findall(r"^## (\d+)\. (.*?)\n(.*?)(?=^## |\Z)", (DOCS / "README.md").read_text(), re.M | re.S):
        (folder,) = DOCS.glob(number + "-*")
        text += contents(in_order(folder, DOCS, part), ":hidden:", f":caption: {title}")
    return text + contents([*PROJECT_PAGES, SECOND_BOOK], ":hidden:", ":caption: The project")


def as_file(inline, static):
    name = "inline-" + hashlib.sha256(inline[2].encode()).hexdigest()[:12] + (".js" if inline[1] == "script" else ".css")
    write(HTML / "_static" / name, inline[2])
    if inline[1] == "script":
        return f'<script src="{static}/{name}"></script>'
    return f'<link rel="stylesheet" href="{static}/{name}">'


def complain(problem):
    print(problem, file=sys.stderr)
    if not LENIENT:
        sys.exit(1)


def without_style_attributes(text):
    """Turns them into the rules of a style element."""
    numbers = {}
    text = re.sub(r'(<[^<>]*\s)style="([^"]*)"', lambda tag: f'{tag[1]}data-style="{numbers.setdefault(tag[2], len(numbers))}"', text)
    rules = "".join(f'[data-style="{number}"] {{ {html.unescape(style)} }}\n' for style, number in numbers.items())
    return text.replace("</head>", f"<style>{rules}</style></head>", 1)


def finish(page):
    """The agent serves the manual under a policy that forbids inline scripts and styles."""
    static = os.path.relpath(HTML / "_static", page.parent)
    text = without_style_attributes(page.read_text())
    text = re.sub(r"<(script|style)>(.*?)</\1>", lambda inline: as_file(inline, static), text, flags=re.S)
    text = re.sub(r'(<script[^<>]*) type="module"', r"\1 defer", text)  # a page that was opened as a file may load no module
    forbidden = re.search(r'<[^<>]* (style="|on[a-z]+="|src="(https?:)?//)[^<>]*>', text)
    if forbidden:
        complain(f"{page.relative_to(HTML)}: the agent's policy would block {forbidden[0]}")
    page.write_text(text)


def bundle_theme():
    """Debian's Furo takes a style sheet from the web server's /javascript, and imports a script, which a file may not."""
    style, script = HTML / "_static/styles/furo.css", HTML / "_static/scripts/furo.js"
    write(style, re.sub(r"@import url\((/javascript/.*?)\);", lambda at: Path("/usr/share" + at[1]).read_text(), style.read_text()))
    write(script, re.sub(r'^import (?:\* as )?\w+ from "\./(.*)";', lambda at: script.with_name(at[1]).read_text(), script.read_text()))


def main():
    for page in sorted(DOCS.rglob("*.md")) + PROJECT_PAGES:
        copy(page)
    with open(SOURCE / "index.md", "a") as first:
        first.write(sidebar())
    with open(place(SECOND_BOOK), "a") as front:
        front.write(contents(in_order(SECOND_BOOK.parent, SECOND_BOOK.parent, SECOND_BOOK.read_text()), ":hidden:"))
    strictness = [] if LENIENT else ["-W", "--keep-going"]
    if build_main(["-q", *strictness, "-c", str(HERE), "-d", str(WORK / "trees"), str(SOURCE), str(HTML)]):
        sys.exit(1)
    for page in HTML.rglob("*.html"):
        finish(page)
    try:
        bundle_theme()
    except OSError as problem:
        complain(f"the theme's files are not where they are expected: {problem}")
    for unused in (".buildinfo", "objects.inv", "_static/jquery*", "_static/underscore*", "_static/_sphinx_*", "**/*.map"):
        for file in list(HTML.glob(unused)):
            file.unlink()
    notices = [Path("/usr/share/doc", package, "copyright") for package in ("sphinx-common", "furo", "node-normalize.css")]
    write(HTML / "THIRD-PARTY-NOTICES.txt", "\n\n".join(notice.read_text() for notice in notices if notice.exists()))


main()
