#!/bin/sh
# make help: the targets for users. With ALL=yes, also those for packagers and contributors.
cat <<END
make                  build $BUILD/fencepost
make replay           build, tell one story, and replay the library of scenarios. Or: SCENARIO=FILE
make fuzz             libFuzzer tries the parser, then finds a split-brain. Or: SCENARIO=FILE, CASE=NAME, FIND=harm, REDISCOVER=all
make coverage         a coverage report of SCENARIO=FILE, or of the lessons: $BUILD/coverage/index.html
make report           a site with the lessons, real incidents and the playground: $BUILD/site/index.html
make playground       all of Fencepost in one web page: $BUILD/playground.html
make install          install below /usr/local, or below prefix=FOLDER
make uninstall        remove it again
make test             run the quick tests
make deps             install the tools of FOR="fuzz coverage playground", or else those of all tests too
make bench            measure the speed on this machine
make clean            remove what was built, and keep your own files
END
if [ "${ALL:-no}" != yes ]; then
    printf '\n%s\n' 'To see the targets for packagers and contributors too, run: make help ALL=yes'
    exit 0
fi
cat <<END

make install          also takes bindir, libdir, includedir, datadir, mandir, docdir, DESTDIR, PLAYGROUND=no
make installcheck     run the installed library with the installed program
make check            test the built program, in about two minutes
make test PART=all    add the slow tests and the sanitizers
make dist             a source archive: $BUILD/fencepost-VERSION.tar.gz
make deb              a Debian package: $BUILD/fencepost_VERSION_ARCH.deb
make golden, bless    compare with the golden digests and traces; rewrite them
make reference        write scenarios/manual/reference.md, from the table of words
make pages            the library alone, as pages; pages-test opens each in a headless chromium
make playground-test  test the playground in chromium
make tidy             the layout, paths in documents, includes, banned calls, padding, formatting, GNU-only forms in scripts
make portable         one digest with every compiler and machine at hand; links for macOS and FreeBSD
make conformance      stories on real servers and on the model: STORIES=3000, FAILOVERS=30, SEED=1
make report STUDENTS=yes  the lessons to hand out, without answers: $BUILD/students/index.html
make coverage FULL=yes  the whole library, in place of the lessons; report takes it too
make coverage-tests   what our own tests reach of sim/ and model/, against a bound
make fuzz             .make/fuzz.sh lists its other variables
make fuzz-coverage    lines of the parser that its corpus reaches; fuzz-language: as CI fuzzes
make fuzz-selftest    seeded bugs against the goals; fuzz-results: how soon each strategy finds them
make fuzz-gates       print which safeguard stops what, in the whole library
make shortcuts        break each shortcut of the search, and check that the tests notice
make coverage-attack  searches for situations that no run can reach (SCHEDULES=100000 of each case)
make bench-instructions  count instructions with callgrind; bench-fuzz: the speed of libFuzzer
make bench-check      check and fuzz beside another clone: OLD=FOLDER
make bench-release    run, fuzz and check of each starter beside the last release; fails if one is 1.3 times slower
make bench-native     nodes in C, beside a plain random loop
make bench-real       a run of real programs, beside the same programs outside the engine; and in a large project
make bench-peers      install ns-3, SystemC and Spin with apt, and compare their speed with ours; ONLY=paxos: five bugs, beside Spin
make top              the ten longest functions
make deps-ci          cross compilers, zig, musl, qemu-user, valgrind, linters, chromium
make format, distclean
END
