kafkasim_module(measure WARM PCH world
  DEPENDS verdict
  SOURCES compile.cpp dimensions.cpp evaluate.cpp expectations.cpp lexer.cpp line_slips.cpp moment.cpp names.cpp
    names_clients.cpp names_cluster.cpp names_groups.cpp names_members.cpp names_pauses.cpp names_queues.cpp
    names_records.cpp names_transactions.cpp names_work.cpp parser.cpp questions.cpp recorder.cpp statistic.cpp value.cpp)
