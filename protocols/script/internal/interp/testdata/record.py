"""Records CPython's result for each snippet.

Run it after changing expressions.txt (one expression per line), or programs.txt or
a NAME.cases (programs separated by blank lines): python3 record.py
The results go to expected.txt and NAME.expected.
"""
import glob
import os
import warnings

warnings.simplefilter("ignore")
os.chdir(os.path.dirname(os.path.abspath(__file__)))


def read(name):
    with open(name, encoding="utf-8") as f:
        return f.read().strip()


def record(snippets, name):
    with open(name, "w", encoding="utf-8") as expected:
        for snippet in snippets:
            out = []
            try:
                exec(snippet, {"print": lambda *args: out.append(" ".join(map(str, args)))})
            except Exception as e:
                out.append(f"{type(e).__name__}: {e}")
            expected.write(" | ".join(out) + "\n")


expressions = [f"print(repr(({line})))" for line in read("expressions.txt").split("\n")]
record(expressions + read("programs.txt").split("\n\n"), "expected.txt")
for name in glob.glob("*.cases"):
    record(read(name).split("\n\n"), name.removesuffix(".cases") + ".expected")
