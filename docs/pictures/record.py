#!/usr/bin/env python3
"""Records a command in a terminal of fixed size and writes its output as an animated SVG.

    docs/pictures/record.py docs/pictures/up.svg 100x40 300 docs/pictures/first-minutes.js

The arguments are the output file, columns x rows, the time limit in seconds, and the command. Needs only tmux and
Python's standard library. Pauses are shortened, so that the animation loops in less than a minute. It starts with
the last frame, because some viewers show only the first frame.
"""
import html
import os
import re
import subprocess
import sys
import time

ENDED = "-- ended --"
LONGEST_WAIT = 2.5
LONGEST_LOOP = 45
CELL_WIDTH, CELL_HEIGHT, MARGIN = 7.8, 17, 14
COLOURS = {"31": "#ff7b72", "32": "#7ee787", "33": "#e3b341", "2": "#8b949e"}
BACKGROUND, FOREGROUND = "#0d1117", "#d6dde5"
# Without a UTF-8 locale, a nested tmux leaves stray characters on the screen.
ENVIRONMENT = {**os.environ, "LC_ALL": "C.UTF-8", "TERM": "xterm-256color"}


def tmux(*arguments):
    order = ["tmux", "-L", "record", *arguments]
    return subprocess.run(order, env=ENVIRONMENT, capture_output=True, text=True, check=True).stdout


def record(size, seconds, command):
    """Returns (seconds shown, lines) for each frame that differs from the previous one."""
    columns, rows = size.split("x")
    tmux("new-session", "-d", "-x", columns, "-y", rows, f"{command}; echo; echo {ENDED}; exec sleep 60")
    frames, end = [], time.time() + seconds
    try:
        while time.time() < end:
            lines = tmux("capture-pane", "-e", "-p").split("\n")[: int(rows)]
            now = time.time()
            if ENDED in lines:
                break
            if any(re.fullmatch(r"\[(server )?exited\]\s*", line) for line in lines):
                continue  # a nested tmux has exited, and its screen is gone
            if "".join(lines).strip() and (not frames or frames[-1][1] != lines):
                frames.append((now, lines))
            time.sleep(0.1)
    finally:
        # tmux may already have exited together with the command.
        for order in ("send-keys", "C-c"), ("kill-server",):
            subprocess.run(["tmux", "-L", "record", *order], stderr=subprocess.DEVNULL, check=False)
            time.sleep(5)
    times = [at for at, _ in frames] + [time.time()]
    waits = [min(times[i + 1] - at, LONGEST_WAIT) for i, (at, _) in enumerate(frames)]
    pace = min(1.0, LONGEST_LOOP / sum(waits))
    return [(wait * pace, lines) for wait, (_, lines) in zip(waits, frames)]


def spans(line):
    """Splits a line with colour codes into (text, colour, bold)."""
    colour, bold = None, False
    for part in re.split(r"(\x1b\[[0-9;]*m)", line):
        if not part.startswith("\x1b"):
            if part:
                yield part, colour, bold
            continue
        for code in part[2:-1].split(";"):
            if code in ("", "0", "39"):
                colour, bold = None, False
            elif code == "1":
                bold = True
            elif code in COLOURS:
                colour = COLOURS[code]


def draw_line(line, row):
    column, texts = 0, []
    for text, colour, bold in spans(line):
        style = (f' fill="{colour}"' if colour else "") + (' font-weight="bold"' if bold else "")
        # Position each aligned piece separately, because character widths differ between fonts.
        for piece in re.finditer(r"\S+(?: \S+)*", text):
            x = MARGIN + (column + piece.start()) * CELL_WIDTH
            texts.append(
                f'<text x="{x:.1f}" y="{MARGIN + (row + 0.8) * CELL_HEIGHT:.0f}"'
                f' textLength="{len(piece.group()) * CELL_WIDTH:.1f}"{style}>'
                f"{html.escape(piece.group(), quote=False)}</text>"
            )
        column += len(text)
    return "".join(texts)


def draw(size, frames):
    columns, rows = map(int, size.split("x"))
    width, height = columns * CELL_WIDTH + 2 * MARGIN, rows * CELL_HEIGHT + 2 * MARGIN
    total = sum(seconds for seconds, _ in frames)
    # Identical lines on the same row are drawn once, and made visible whenever they are on screen.
    shown, at = {}, 0.0
    for seconds, lines in frames:
        for row, line in enumerate(lines):
            if line.strip():
                periods = shown.setdefault((row, line), [])
                if periods and abs(periods[-1][1] - at) < 1e-9:
                    periods[-1] = (periods[-1][0], at + seconds)
                else:
                    periods.append((at, at + seconds))
        at += seconds
    styles, drawn, names = [], [], {}
    for (row, line), periods in shown.items():
        key = tuple(periods)
        if key not in names:
            names[key] = f"k{len(names)}"
            steps = ["0%{visibility:hidden}"]
            for start, end in periods:
                steps.append(f"{100 * start / total:.2f}%{{visibility:visible}}")
                if end < total - 1e-9:
                    steps.append(f"{100 * end / total:.2f}%{{visibility:hidden}}")
            styles.append(f"@keyframes {names[key]}{{{''.join(steps)}}}.{names[key]}{{animation-name:{names[key]}}}")
        # Viewers without animation show the first frame.
        still = "" if periods[0][0] == 0 else ' visibility="hidden"'
        drawn.append(f'<g class="{names[key]}"{still}>{draw_line(line, row)}</g>')
    return f"""<svg xmlns="http://www.w3.org/2000/svg" width="{width:.0f}" height="{height:.0f}" viewBox="0 0 {width:.0f} {height:.0f}">
<style>g{{animation-duration:{total:.1f}s;animation-timing-function:step-end;animation-iteration-count:infinite}}
@media (prefers-reduced-motion){{g{{animation-play-state:paused}}}}
{chr(10).join(styles)}</style>
<rect width="100%" height="100%" rx="8" fill="{BACKGROUND}"/>
<g style="animation:none" font-family="ui-monospace,SFMono-Regular,Menlo,Consolas,'DejaVu Sans Mono',monospace" font-size="13" fill="{FOREGROUND}">
{chr(10).join(drawn)}
</g>
</svg>
"""


if __name__ == "__main__":
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    picture, size, seconds, command = sys.argv[1:]
    frames = record(size, float(seconds), command)
    # Show the last frame long enough to be read.
    frames = [(6.0, frames[-1][1])] + frames[:-1]
    with open(picture, "w", encoding="utf-8") as file:
        file.write(draw(size, frames))
