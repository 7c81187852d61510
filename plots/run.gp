# Draws the plots of a result directory. The kinds of curves are those of Stroke in sim/present/plot/layout.hpp:
# 1 thin, 2 thick, 3 dots, 4 dashed, 5 wide, 6 square, 7 dotted, 8 and 9 triangles, 10 diamond, 11 to 13 bold lines.
format = ARG1
scripts = ARG2
array widths[13] = [2.5, 5, 0, 3, 10, 0, 2.5, 0, 0, 0, 8, 5.5, 5]
array signs[13] = [0, 0, 7, 0, 0, 5, 0, 11, 9, 13, 0, 0, 0]
array sizes[13] = [0, 0, 0.5, 0, 0, 1.6, 0, 2.6, 2.6, 2.6, 0, 0, 0]
wide(k) = widths[int(k)]
set dashtype 11 (10, 6)
set dashtype 12 (3, 4)
set dashtype 13 (7, 7)
dash(k) = k == 4 ? 11 : k == 7 || k == 13 ? 12 : k == 12 ? 13 : 1
sign(k) = signs[int(k)]
# The SVG terminal draws symbols about three times as large as the PNG terminal.
symbol_scale = format eq 'svg' ? 0.35 : format eq 'pdf' ? 0.6 : 1
size(k) = sizes[int(k)] * symbol_scale
max_legend_size = 3.2 * symbol_scale
load scripts . '/panels.gp'
