# Writes the C++ file that defines program_commit(). The file changes only when the commit does.
#   cmake -D SOURCE=DIRECTORY -D OUT=FILE -P commit.cmake
set(commit "$Format:%h$")  # `git archive` puts the commit here (see .gitattributes)
if(NOT commit MATCHES "^[0-9a-f]+$")
  set(commit "")
endif()
if(EXISTS ${SOURCE}/.git)
  # The owner of the checkout may be another user, as in `sudo make install`. Git then fails, and the file stays.
  execute_process(COMMAND git -C ${SOURCE} describe --always --abbrev=7 --exclude=* --dirty=-modified
                  OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  if(commit STREQUAL "" AND EXISTS ${OUT})
    return()
  endif()
endif()
if(commit STREQUAL "")
  set(commit unknown)
endif()
file(CONFIGURE OUTPUT ${OUT} CONTENT [[
namespace kafkasim::sim {
const char* program_commit() { return "@commit@"; }
}
]] @ONLY)
