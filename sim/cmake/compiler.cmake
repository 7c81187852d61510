# Compiler options for all targets, ccache, and the limit on parallel jobs.
# Emscripten brings its own clang.
if(NOT EMSCRIPTEN AND ((CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16) OR
                       (CMAKE_CXX_COMPILER_ID STREQUAL Clang AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 22)))
  message(FATAL_ERROR "kafkasim needs g++ 16 or clang 22, and ${CMAKE_CXX_COMPILER} has version "
                      "${CMAKE_CXX_COMPILER_VERSION}. Set CXX, and use a new build directory.")
endif()
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release)
endif()
# -O3, CMake's default, compiles longer and does not run faster.
if(CMAKE_CXX_FLAGS_RELEASE STREQUAL "-O3 -DNDEBUG")
  set(CMAKE_CXX_FLAGS_RELEASE -O2)
endif()

# Optimization takes most of the time of a build, so a release build optimizes only the HOT files of the modules.
set(KAFKASIM_HOT_OPTIONS "")
set(KAFKASIM_COLD_OPTIONS "")
if(CMAKE_BUILD_TYPE STREQUAL Release AND CMAKE_CXX_FLAGS_RELEASE MATCHES "-O[123]")
  if(EMSCRIPTEN)  # unoptimized code would multiply the size of the playground
    set(KAFKASIM_COLD_OPTIONS -Oz)
  elseif(CMAKE_CXX_COMPILER_ID MATCHES Clang)
    set(KAFKASIM_COLD_OPTIONS -O0)
  else()
    set(KAFKASIM_COLD_OPTIONS -Og)  # g++ compiles no faster at -O0
  endif()
  # -O2 compiles much longer than -O1, and runs only a little faster.
  if(CMAKE_CXX_FLAGS_RELEASE STREQUAL -O2 AND NOT (KAFKASIM_TUNED OR KAFKASIM_INSTRUMENTED OR EMSCRIPTEN))
    set(KAFKASIM_HOT_OPTIONS -O1)
  endif()
endif()

if(CMAKE_SYSTEM_NAME STREQUAL Linux)
  add_compile_options(-ffunction-sections -fdata-sections)  # tests/tidy/libraries needs them
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    add_compile_options(-fno-unique-section-names)
    include(CheckLinkerFlag)
    check_linker_flag(CXX -fuse-ld=lld KAFKASIM_HAS_LLD)
    if(KAFKASIM_HAS_LLD)
      add_link_options(-fuse-ld=lld LINKER:--gc-sections)
    endif()
  endif()
endif()

# Results must not depend on the processor, so the compiler may not fuse or reorder floating-point operations.
add_compile_options(-ffp-contract=off -fno-fast-math)

if(KAFKASIM_WERROR)
  add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wno-sign-conversion -Werror)
elseif(NOT CMAKE_CXX_FLAGS MATCHES "-W")
  add_compile_options(-w)  # the compiler then skips the analyses for its default warnings
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # g++ reports false positives in std::variant (GCC bug 105562), in string concatenation (105651) and in the inline
  # buffers of small_vector and std::string (105329).
  add_compile_options(-Wno-maybe-uninitialized -Wno-restrict -Wno-stringop-overread -Wno-stringop-overflow
                      -Wno-array-bounds)
  add_compile_options(-Wno-subobject-linkage)  # it takes the source files that a unit includes for headers
  # g++ spends a tenth of its time on garbage collection by default. With this value it starts at 1.4 GB.
  add_compile_options(--param=ggc-min-heapsize=700000)
endif()

if(APPLE AND DEFINED ENV{CONDA_PREFIX})
  # conda ships its own libc++, which has std::to_chars for double also on old versions of macOS.
  add_compile_definitions(_LIBCPP_DISABLE_AVAILABILITY)
endif()

if(KAFKASIM_SANITIZE)
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=address,undefined)
  add_compile_definitions(_GLIBCXX_ASSERTIONS)  # the sanitizers miss an empty optional, and an index below the capacity
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    add_compile_options(-fsanitize-ignorelist=${CMAKE_CURRENT_LIST_DIR}/sanitizer_ignorelist.txt)
  endif()
endif()
if(KAFKASIM_SANITIZE_THREADS)
  add_compile_options(-fsanitize=thread)
  add_link_options(-fsanitize=thread)
endif()
if(KAFKASIM_COVERAGE)
  add_link_options(--coverage)
endif()
if(KAFKASIM_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()
if(EMSCRIPTEN)
  add_compile_options(-fwasm-exceptions)
  add_link_options(-fwasm-exceptions)
endif()

# With huge pages for its heap, a compiler needs about a tenth less time. Only glibc reads this variable.
set(environment GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864)
find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  # Without the sloppiness, ccache skips every source that uses a precompiled header. Without the depend mode, it
  # compares preprocessed text, which has no macro definitions. It then returns an outdated precompiled header after a
  # macro has changed.
  list(APPEND environment CCACHE_NAMESPACE=kafkasim CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_DEPEND=1)
  if(CMAKE_CXX_COMPILER_ID MATCHES Clang)  # a cached precompiled header must not hold the dates of its files
    add_compile_options("SHELL:-Xclang -fno-pch-timestamp")
  endif()
  if(EMSCRIPTEN)  # ccache does not know em++, but it knows the compiler that em++ calls
    list(APPEND environment EM_COMPILER_WRAPPER=${CCACHE})
  else()
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE})
  endif()
endif()
list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env ${environment})

include(${CMAKE_CURRENT_LIST_DIR}/jobs.cmake)
kafkasim_default_jobs(default_jobs)
set(KAFKASIM_JOBS ${default_jobs} CACHE STRING "The most compilers that Ninja runs at the same time")
set_property(GLOBAL APPEND PROPERTY JOB_POOLS compilers=${KAFKASIM_JOBS})
set(CMAKE_JOB_POOL_COMPILE compilers)
set(CMAKE_JOB_POOL_PRECOMPILE_HEADER compilers)
