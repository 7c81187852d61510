# The rules for `cmake --install` and for the Debian package. The top-level CMakeLists.txt includes this file after it
# has defined the target kafkasim. .ci/package selects the components `program` and `playground` by name.
include(GNUInstallDirs)
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME program)

# The installed program must find libraries outside the system's directories, such as those of a conda environment.
set_target_properties(kafkasim PROPERTIES INSTALL_RPATH_USE_LINK_PATH ON)
install(TARGETS kafkasim RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
install(DIRECTORY scenarios DESTINATION ${CMAKE_INSTALL_DATADIR}/kafkasim
        FILES_MATCHING PATTERN "*.yaml" PATTERN "*.yml" PATTERN "*.json" PATTERN "*.md" PATTERN "*.txt")
install(DIRECTORY plots DESTINATION ${CMAKE_INSTALL_DATADIR}/kafkasim FILES_MATCHING PATTERN "*.gp" PATTERN "*.json")
install(FILES docs/reference/glossary.md docs/reference/errors.md  # for `explain`
        DESTINATION ${CMAKE_INSTALL_DATADIR}/kafkasim/docs/reference)
install(PROGRAMS scenarios/cluster/sweep-ssh scenarios/cluster/sweep-slurm
        DESTINATION ${CMAKE_INSTALL_DATADIR}/kafkasim/scenarios/cluster)
install(FILES scenarios/cluster/common.sh DESTINATION ${CMAKE_INSTALL_DATADIR}/kafkasim/scenarios/cluster)
install(FILES sim/cli/completion/kafkasim.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions
        RENAME kafkasim)
install(FILES sim/cli/completion/_kafkasim DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions)
install(FILES sim/cli/completion/kafkasim.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
install(FILES sim/cli/man/kafkasim.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES LICENSE README.md DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(DIRECTORY docs DESTINATION ${CMAKE_INSTALL_DOCDIR})
# These files exist only after a build of the web preset.
install(DIRECTORY build/web/live DESTINATION ${CMAKE_INSTALL_DATADIR}/kafkasim OPTIONAL COMPONENT playground)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT "the kafkasim project")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "gnuplot-nox, fonts-dejavu-core")
include(CPack)
