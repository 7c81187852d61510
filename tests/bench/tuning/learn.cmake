# Runs the program that counts (tuning.cmake). A run that fails must not keep anybody from building the program that
# shows why: it leaves fewer counts, or none.
file(REMOVE ${TUNING}/core.gcda ${TUNING}/sim.gcda)
file(GLOB lessons ${CMAKE_CURRENT_LIST_DIR}/*.yaml)
foreach(lesson IN LISTS lessons)  # one at a time: threads that count together lose counts
  execute_process(COMMAND ${TUNING}/kafkasim_learner run ${lesson} TIMEOUT 60
                  OUTPUT_QUIET ERROR_VARIABLE said RESULT_VARIABLE status)
  if(NOT status EQUAL 0)
    message(WARNING "${lesson}, by which the common paths are compiled, ended with: ${status}\n${said}")
  endif()
endforeach()
file(TOUCH ${TUNING}/learned)

# A path includes this header: it is compiled anew when its counts have changed, and only then.
foreach(top core sim)
  set(hash none)
  if(EXISTS ${TUNING}/${top}.gcda)
    file(MD5 ${TUNING}/${top}.gcda hash)
  endif()
  file(CONFIGURE OUTPUT ${TUNING}/${top}.counts.hpp CONTENT "// ${hash}\n")
endforeach()
