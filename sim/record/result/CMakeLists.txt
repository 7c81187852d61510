# The result of a run as plain data: metrics, findings and key events.
kafkasim_module(result
  DEPENDS recorder simulation
  HOT cause.cpp finding.cpp steps/step.cpp
  SOURCES event_sentences.cpp problem.cpp story_line.cpp
    alert_figures.cpp bottleneck.cpp coverage.cpp field_reader.cpp outside_figures.cpp reasons.cpp
    finding_type.cpp result.cpp share_figures.cpp start_up.cpp symptom_kind.cpp
    lost_deliveries.cpp table/measurement_list.cpp table/measurements.cpp
    table/summary_rows.cpp
    warnings/cut_off_times.cpp warnings/due_latency.cpp warnings/entry_report.cpp warnings/expectation_forms.cpp
    warnings/hidden_harm.cpp warnings/missed_harm.cpp warnings/warnings.cpp
    measured_order.cpp steps/short_history.cpp)
