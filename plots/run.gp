# Draws the plots of a result. The kinds of curves are those of Stroke in sim/present/plot/layout.hpp:
# 1 thin, 2 thick, 3 wide, 4 dashed, 5 dotted, 6 square, 7 to 11 dots from large to small, 12 hairline,
# 13 and 14 thin dashes and dots, 15 medium.
format = ARG1
scripts = ARG2
array widths[15] = [3, 6.5, 12, 5, 4, 0, 0, 0, 0, 0, 0, 1.6, 2.6, 2.4, 5]
array sizes[15] = [0, 0, 0, 0, 0, 1.6, 3.2, 2.3, 1.5, 1.0, 0.65, 0, 0, 0, 0]
wide(k) = widths[int(k)]
set dashtype 11 (6, 5)
set dashtype 12 (3, 4)
set dashtype 13 (10, 10)
set dashtype 14 (2, 6)
dash(k) = k == 4 ? 11 : k == 5 ? 12 : k == 13 ? 13 : k == 14 ? 14 : 1
sign(k) = k < 6 || k > 11 ? 0 : k == 6 ? 5 : 7
# The SVG terminal draws symbols about twice as large as the PNG terminal.
size(k) = sizes[int(k)] * scale * (format eq 'svg' ? 0.55 : format eq 'pdf' ? 0.6 : 1)
legend_size(k) = size(k) * (k == 6 ? 2 : 0.9)
load scripts . '/panels.gp'
