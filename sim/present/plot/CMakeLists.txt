# Prepares the data and the layout of the plots, and calls gnuplot with the scripts of plots/.
kafkasim_module(plot
  DEPENDS files
  SOURCES flow/flow_data.cpp flow/flow_lines.cpp flow/flow_panels.cpp flow/other_harm.cpp seed_bands.cpp
    flow/column_figures.cpp flow/default_picture.cpp flow/picture_events.cpp flow/wait_panels.cpp
    availability.cpp axis.cpp breakdowns.cpp columns.cpp glyphs.cpp gnuplot.cpp grid.cpp integrity_warnings.cpp
    key_metrics.cpp lanes.cpp layout.cpp line_styles.cpp marks.cpp lanes/pause_list.cpp
    plot_table.cpp plots.cpp figures.cpp reactions.cpp lanes/placement.cpp lanes/run_events.cpp lanes/state_bars.cpp
    lanes/timeline_events.cpp older/older_results.cpp run_data.cpp slide.cpp value_rows.cpp values_slide.cpp
    older/older_pictures.cpp pictures/first_problem.cpp pictures/order_panel.cpp pictures/ordering.cpp
    pictures/ownership.cpp pictures/pause_panel.cpp)
