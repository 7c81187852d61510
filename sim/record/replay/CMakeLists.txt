# Records the data from which the HTML report replays a run (page.json).
kafkasim_module(replay PCH world
  DEPENDS result
  SOURCES beside.cpp closeups.cpp curve.cpp groups.cpp held.cpp logs.cpp machines.cpp promises.cpp recorder.cpp run.cpp
    settings.cpp switches.cpp write.cpp)
