"""Draws the manual's Mermaid diagrams with Graphviz and mscgen, as Debian has no Mermaid.

Only the notation that the manual uses is known; any other line raises a ValueError.
"""

import re
import subprocess
import textwrap

DRAWING_SECONDS = 60
COLUMN_PIXELS = 190
COLUMN_LETTERS = 28
ARROWS = {"->>": "=>", "-->>": ">>", "-)": "=>>", "--)": ">>", "-x": "-x"}


def svg(lines):
    kind, *rest = [line.strip() for line in lines if line.strip()]
    if kind == "sequenceDiagram":
        return run(["mscgen", "-T", "svg", "-o", "-"], sequence(rest))
    if kind == "stateDiagram-v2":
        return graph("TB", map(transition, rest))
    return graph(parse(r"flowchart (TB|LR)", kind)[1], map(flow, rest))


def parse(pattern, line):
    found = re.fullmatch(pattern, line)
    if not found:
        raise ValueError(line)
    return found


def quoted(text):
    return '"' + text.replace('"', '\\"') + '"'


def run(command, text):
    return subprocess.run(command, input=text, stdout=subprocess.PIPE, text=True, check=True, timeout=DRAWING_SECONDS).stdout


def sequence(lines):
    names, rows = {}, []
    for line in lines:
        if found := re.fullmatch(r"participant (\w+)(?: as (.+))?", line):
            names[found[1]] = found[2] or found[1]
        elif found := re.fullmatch(r"Note over (\w+)(?:,(\w+))?: (.+)", line):
            rows.append(f'"{found[1]}" box "{found[2] or found[1]}" [label={quoted(found[3])}, textbgcolour="#fff5cc"];')
        else:
            found = parse(rf"(\w+)({'|'.join(map(re.escape, ARROWS))})(\w+): (.+)", line)
            rows.append(f'"{found[1]}" {ARROWS[found[2]]} "{found[3]}" [label={quoted(found[4])}];')
    heads = ", ".join(f'"{name}" [label={quoted(wrapped(label))}]' for name, label in names.items())
    return f'msc {{ width="{max(3, len(names)) * COLUMN_PIXELS}", wordwraparcs=on; {heads}; {" ".join(rows)} }}'


def wrapped(label):
    return "\\n".join(textwrap.wrap(label, COLUMN_LETTERS))


def graph(direction, statements):
    look = """fontname=Helvetica; fontsize=12; compound=true; ranksep=0.3; nodesep=0.3;
        node [fontname=Helvetica, fontsize=12, shape=box, style="rounded,filled", fillcolor="#eef2ff", height=0.3];
        edge [fontname=Helvetica, fontsize=11];"""
    return run(["dot", "-Tsvg"], "\n".join([f"digraph {{ rankdir={direction};", look, between_groups(statements), "}"]))


def transition(line):
    found = parse(r"(\w+|\[\*\]) --> (\w+)(?:: (.+))?", line)
    start = '"[*]" [shape=point, width=0.12, fillcolor=black]; ' if found[1] == "[*]" else ""
    return f'{start}"{found[1]}" -> "{found[2]}" [label={quoted(" " + wrapped(found[3] or ""))}];'


def flow(line):
    if line == "end":
        return "}"
    if found := re.fullmatch(r'subgraph (\w+)\["(.+)"\]', line):
        return f"subgraph cluster_{found[1]} {{ label={quoted(found[2])};"
    if found := re.fullmatch(r'(\w+) -\. "(.+)" \.-> (\w+)', line):
        return f'"{found[1]}" -> "{found[3]}" [label={quoted(found[2])}, style=dashed];'
    parts = re.split(r" (?:-- (.+?) )?--> ", line)
    nodes = [parse(r'(\w+)(?:\["(.+)"\]|\[\((.+)\)\])?', part) for part in parts[0::2]]
    labels = [f'"{node[1]}" [label={quoted(wrapped(node[2] or node[3]))}];' for node in nodes if node[2] or node[3]]
    edges = [f'"{a[1]}" -> "{b[1]}" [label={quoted(text or "")}];' for a, b, text in zip(nodes, nodes[1:], parts[1::2])]
    return "\n".join(labels + edges)


def between_groups(statements):
    """Graphviz knows only arrows between nodes: one between groups joins two of their nodes, and is cut at the borders."""
    text = "\n".join(statements)
    for group, body in re.findall(r"subgraph cluster_(\w+) \{(.*?)\n\}", text, re.S):
        members = re.findall(r'^"(\w+)"(?: -> "(\w+)")?', body, re.M)
        first, last = members[0][0], members[-1][1] or members[-1][0]
        text = re.sub(rf'"{group}" -> ("\w+") \[', rf'"{last}" -> \1 [ltail=cluster_{group}, minlen=2, ', text)
        text = text.replace(f'-> "{group}" [', f'-> "{first}" [lhead=cluster_{group}, ')
    return text
