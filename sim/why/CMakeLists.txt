kafkasim_module(why PCH world
  DEPENDS report
  SOURCES answer.cpp answer_json.cpp answer_text.cpp beliefs.cpp cause_outages.cpp cause_pipelines.cpp cause_queues.cpp
    cause_readers.cpp cause_records.cpp cause_slowness.cpp cause_text.cpp cause_waits.cpp changes.cpp complaint.cpp
    cures.cpp danger.cpp described_group.cpp described_text.cpp entries.cpp examined.cpp harm.cpp journey.cpp
    own_settings.cpp page_causes.cpp page_cures.cpp settings_in_force.cpp shared_beginning.cpp silences.cpp trials.cpp
    tried_run.cpp)
