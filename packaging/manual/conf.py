"""Sphinx's settings for the manual."""

from pygments.lexers.special import TextLexer

project = "Weft"
copyright = "Weft contributors"
extensions = ["myst_parser"]
myst_heading_anchors = 6
highlight_language = "text"
smartquotes = False  # would make a dash of the two hyphens of an option

html_theme = "furo"
html_title = "The Weft manual"
html_static_path = ["static"]
html_css_files = ["weft.css"]
html_copy_source = False
html_use_index = False
html_show_search_summary = False  # a page that was opened as a file may not fetch others


def without_jquery(app, name, template, context, tree):
    """Sphinx before version 6 adds it to every page, and nothing here uses it."""
    unused = ("jquery", "underscore", "frameworks_compat")
    context["script_files"][:] = [file for file in context["script_files"] if not any(word in str(file) for word in unused)]


def setup(app):
    app.add_lexer("rules", TextLexer)
    app.connect("html-page-context", without_jquery)
