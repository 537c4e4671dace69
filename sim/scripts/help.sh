#!/bin/sh
# make help
cat <<END
make                  $BUILD/fencepost
make replay           build, tell one story, and check the library
make install          install below prefix=/usr/local; also takes bindir, datadir, mandir, docdir, DESTDIR, PLAYGROUND=no
make installcheck     run the installed library with the installed program; uninstall removes both
make check            test the built program, in under a minute
make deps test        install what the tests want; run the quick ones. PART=all adds slow tests and sanitizers
make dist             a source archive: $BUILD/fencepost-VERSION.tar.gz
make deb              a Debian package: $BUILD/fencepost_VERSION_ARCH.deb
make golden, bless    compare with the golden digests and traces; rewrite them
make reference        write scenarios/manual/reference.md, from the table of words
make report           lessons, the library, which designs are safe, and the playground: build/site/index.html
make pages            the library alone, as pages; pages-test opens each in a headless chromium
make playground       all of Fencepost in one page: $BUILD/playground.html; playground-test tests it in chromium
make tidy             directions of includes, banned calls, padding, layout, GNU-only forms in scripts
make portable         one digest with every compiler and machine at hand; links for macOS and FreeBSD
make conformance      stories on real servers and on the model: STORIES=3000, FAILOVERS=30, SEED=1
make coverage         reports of the lessons, or of SCENARIO=FILE: $BUILD/coverage/index.html; FULL=yes: the whole library
make coverage-tests   what our own tests reach of sim/ and model/, against a bound
make fuzz             a libFuzzer target: SCENARIO=FILE, CASE=NAME, FIND=split-brain, REDISCOVER=all; fuzz/scripts/fuzz.sh says more
make fuzz-coverage    lines of the parser that its corpus reaches; fuzz-language: as CI fuzzes
make fuzz-selftest    seeded bugs against the goals; fuzz-results: how soon each strategy finds them
make fuzz-gates       print which safeguard stops what, in the whole library
make shortcuts        break each shortcut of the search, and check that the tests notice
make coverage-attack  searches for situations that no run can reach (SCHEDULES=100000 of each case)
make bench            how fast; bench-instructions counts them by callgrind; bench-fuzz: libFuzzer
make bench-check      check and fuzz beside another clone: OLD=FOLDER
make bench-real       a run of real programs, beside the same programs outside the engine; and in a large project
make bench-peers      install ns-3, SystemC and Spin with apt, and compare their speed with ours; ONLY=paxos: five bugs, beside Spin
make top              the ten longest functions
make deps-ci          cross compilers, the newest gcc and clang, zig, musl, qemu-user, valgrind, linters, chromium
make format, clean, distclean
END
