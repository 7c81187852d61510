# Messages and their catalogue, and the formatting of numbers, durations and columns.
kafkasim_module(text
  DEPENDS util
  HOT catalogue.cpp csv.cpp message.cpp
  SOURCES catalogue_commands.cpp catalogue_control.cpp catalogue_facts.cpp catalogue_findings.cpp catalogue_load.cpp
    catalogue_causes.cpp catalogue_diagram.cpp
    catalogue_mirror.cpp catalogue_operations.cpp catalogue_outside.cpp catalogue_quotas.cpp catalogue_labels.cpp
    catalogue_schemas.cpp catalogue_security.cpp catalogue_shares.cpp catalogue_story.cpp catalogue_summary.cpp
    catalogue_list.cpp catalogue_pictures.cpp catalogue_short.cpp
    catalogue_problems.cpp catalogue_test.cpp catalogue_warnings.cpp catalogue_why.cpp number_format.cpp)
