# Draws a picture of a sweep, which has one panel. Besides the files of panels.gp it reads `tiles`, the cells of a heat
# map: column, row, shade and colour. A shade is from 0 to 1; -1 means no value, and -2 an invalid cell.
# The kinds of curves are those of SweepStroke in sim/experiments/sweepplot/sweep_charts.hpp:
# 1 line, 2 point, 3 hollow point, 4 and 5 their samples in the legend, 6 the line at zero, 7 to 9 larger points.
format = ARG1
scripts = ARG2
array widths[9] = [4, 1, 3.5, 4, 0, 2, 1, 1, 1]
array signs[9] = [0, 7, 6, 0, 6, 0, 7, 7, 7]
array sizes[9] = [0, 2.2, 3.2, 0, 1.6, 0, 3.4, 4.6, 5.8]
wide(k) = widths[int(k)]
dash(k) = 1
sign(k) = signs[int(k)]
size(k) = sizes[int(k)] * (format eq 'svg' ? 0.68 : 1)
legend_size(k) = 2 * size(k) < 3.2 ? 2 * size(k) : 3.2

# The tiles need the palette before panels.gp loads the style with the real size.
height = 1
zoom = 1
load scripts . '/style.gp'
unset output

# From nearly white to a tint of the colour on which black text is still legible.
tint(channel, share) = int(255 - (255 - channel % 256) * (0.06 + 0.52 * share))
heat(rgb, share) = 65536 * tint(rgb / 65536, share) + 256 * tint(rgb / 256, share) + tint(rgb, share)
stats 'tiles' using 1 nooutput
tiles = int(STATS_records)
array tile_x[tiles]; array tile_y[tiles]; array shade[tiles]; array tile_hue[tiles]
n = 0
stats 'tiles' using (n = n + 1, tile_x[n] = $1, tile_y[n] = $2, shade[n] = $3, tile_hue[n] = $4, 1) nooutput
do for [i = 2:tiles] {
  set object i rectangle from tile_x[i] - 0.5, tile_y[i] - 0.5 to tile_x[i] + 0.5, tile_y[i] + 0.5 front lw 3
  if (shade[i] == -2) {
    set object i rectangle fc rgb '#888888' fs pattern 4 border rgb '#ffffff'
  } else {
    set object i rectangle fc rgb (shade[i] < 0 ? 0xFFFFFF : heat(colour(tile_hue[i]), shade[i])) \
      fs solid 1 border rgb '#ffffff'
  }
}
set xtics offset 0, (format eq 'svg' ? 0.45 : 0.2)  # keeps the labels clear of the name of the axis
load scripts . '/panels.gp'
