#!/bin/sh
# `make deps FOR="fuzz coverage"` installs only what those targets need.
# deps.sh test [ci [nightly]] | peers: installs what is missing, by apt where there is apt; elsewhere says what is missing.
# Apart from make, nothing that it installs is needed to build or to replay, and only in CI does a test fail for want of it.
set -u
# shellcheck disable=SC2086 # a list of words
[ $# -gt 0 ] || set -- ${FOR:-test}
for set; do
    case $set in
    fuzz | coverage | playground | test | ci | nightly | peers) ;;
    *) echo "deps: FOR takes fuzz, coverage, playground or test, and not '$set'" >&2 && exit 2 ;;
    esac
done
. .make/steps.sh
. .make/own_files.sh

want() { case "$missing " in *" $* "*) ;; *) missing="$missing $*" ;; esac; }

fuzzer_runtime() { # prints libFuzzer's file, if clang has it
    for arch in "-$(uname -m)" ""; do
        lib=$(clang -print-file-name="libclang_rt.fuzzer$arch.a" 2>/dev/null)
        [ -f "$lib" ] && echo "$lib" && return
    done
}

# Debian names these packages after clang's version.
clang_version() { if knows_c23 clang; then clang -dumpversion | cut -d. -f1; else echo "$CLANG_VERSION"; fi; }

wants_fuzz() {
    knows_c23 clang && [ -n "$(fuzzer_runtime)" ] || want "clang-$(clang_version)" "libclang-rt-$(clang_version)-dev"
}

wants_coverage() { have lcov || want lcov; }

wants_playground() {
    can_wasm || want "clang-$(clang_version)" "lld-$(clang_version)" wasi-libc "libclang-rt-$(clang_version)-dev-wasm32"
}

wants_test() {
    wants_fuzz
    wants_coverage
    wants_playground
    # Debian's sanitizers name no function without the llvm-symbolizer of their own version.
    llvm-symbolizer --version 2>/dev/null | grep -q "version $(clang_version)\." || want "llvm-$(clang_version)"
    have python3 || { have zip && have unzip; } || want zip unzip
    have pkg-config || want pkgconf
    have c++ || want g++
    [ -f /usr/include/raft.h ] || want libraft-dev
    have mandoc || want mandoc
    have groff || want groff-base
    have man || want man-db
    have sqlite3 || want sqlite3
    have zsh || want zsh
    have fish || want fish
    have prove || want perl
    have xmllint || want libxml2-utils
    have dot || want graphviz
    have pgrep || want procps
    have vim || want vim
    postgres_folder >/dev/null || want postgresql
    redis_program >/dev/null || want redis-tools
    have etcdctl || want etcd-client
    /usr/bin/python3 -c 'import redis' 2>/dev/null || want python3-redis
    /usr/bin/python3 -c 'import celery' 2>/dev/null || want python3-celery
    have sidekiq || want ruby-sidekiq
    ruby -e 'require "redis"' 2>/dev/null || want ruby-redis
    python_with psycopg2 >/dev/null || want python3-psycopg2
    /usr/bin/python3 -c 'import psycopg' 2>/dev/null || want python3-psycopg
    /usr/bin/python3 -c 'import asyncpg' 2>/dev/null || want python3-asyncpg
}

wants_ci() {
    have make || want make
    clang-tidy --version 2>/dev/null | grep -q "version $(clang_version)\." || want "clang-tidy-$(clang_version)"
    have shellcheck || want shellcheck
    python_with flake8 >/dev/null || want flake8
    python_with mypy >/dev/null || want mypy
    [ -d /usr/lib/python3/dist-packages/psycopg2-stubs ] || want python3-typeshed
    have python3 || want python3
    have chromium || have chromium-browser || have google-chrome || want chromium
    have gdb || want gdb
    have valgrind || want valgrind
    have clang-format-14 || want clang-format-14
}

wants_nightly() {
    have i686-linux-gnu-gcc || want gcc-i686-linux-gnu libc6-dev-i386-cross
    have s390x-linux-gnu-gcc || want gcc-s390x-linux-gnu libc6-dev-s390x-cross
    have musl-gcc || want musl-tools
    have qemu-s390x || want qemu-user
    have dpkg-shlibdeps || want dpkg-dev
    have patroni || want python3-etcd patroni # its service starts only if it has been configured
    have lintian || want lintian
    [ -x /usr/sbin/mariadbd ] || want mariadb-server-core
    have mariadb || want mariadb-client-core
    /usr/bin/python3 -c 'import pika' 2>/dev/null || want python3-pika
    have gunicorn || want gunicorn
    have parallel || want parallel
}

wants_peers() {
    have g++ || want g++
    have spin || want spin
    [ -f /usr/include/ns3/simulator.h ] || want libns3-dev
    [ -f /usr/include/systemc ] || want libsystemc-dev
}

look() {
    missing=
    for set in "$@"; do "wants_$set"; done
    missing=$(echo $missing)
}

as_root() { if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo "$@"; fi; }

apt() { as_root env DEBIAN_FRONTEND=noninteractive apt-get "$@" >>"$BUILD/log/apt" 2>&1 </dev/null; }

# Debian's postgresql makes and starts a server of its own, which no test uses. A setting prevents that for this one
# installation. A machine that has PostgreSQL's settings already keeps them.
without_cluster() { # COMMAND...
    settings=/etc/postgresql-common
    case " $missing " in *" postgresql "*) [ ! -e $settings/createcluster.conf ] ;; *) false ;; esac || { "$@"; return; }
    as_root mkdir -p $settings/createcluster.d
    echo 'create_main_cluster = false' | as_root tee $settings/createcluster.d/fencepost.conf >/dev/null
    "$@"
    status=$?
    as_root rm -f $settings/createcluster.d/fencepost.conf
    return $status
}

install_missing() {
    apt install -y --no-install-recommends $missing || {
        apt update
        apt install -y --no-install-recommends $missing
    }
}

NODE_VERSION=26
has_node() { have npm && [ "$(node -p 'parseInt(process.versions.node)' 2>/dev/null)" -ge $NODE_VERSION ] 2>/dev/null; }

npm_into() { # FOLDER PACKAGE@VERSION...
    folder=$BUILD/$1 absent=
    shift
    for package in "$@"; do
        grep -Eqs "\"version\": ?\"${package##*@}\"" "$folder/node_modules/${package%@*}/package.json" || absent=yes
    done
    [ -n "$absent" ] || return 0
    has_node || { echo "deps: there is no Node.js $NODE_VERSION with npm here, so the tests with $1 are skipped"; return; }
    echo "deps: installing $* into $folder"
    npm install --prefix "$folder" --ignore-scripts --no-audit --no-fund "$@" \
        >"$BUILD/log/npm" 2>&1 </dev/null || tail -n 3 "$BUILD/log/npm"
}

# Debian's packages of these servers would each start a service, so their programs are only linked or unpacked.
unpack_servers() (
    mkdir -p "$BUILD/clients/bin" && cd "$BUILD/clients/bin" || exit
    for server in redis-server redis-sentinel; do
        have $server || ! redis_program >/dev/null || ln -sf "$(redis_program)" $server
    done
    have etcd || [ -x etcd ] || ! have apt-get || {
        echo "deps: unpacking etcd into $BUILD/clients"
        apt-get download etcd-server >/dev/null 2>&1 &&
            dpkg-deb --fsys-tarfile etcd-server_*.deb | tar -x --strip-components 3 ./usr/bin/etcd
        rm -f etcd-server_*.deb
    }
)

# So would those of RabbitMQ and Erlang.
unpack_rabbitmq() (
    mkdir -p "$BUILD/rabbitmq" && cd "$BUILD/rabbitmq" && [ ! -d usr ] && have apt-get || exit 0
    echo "deps: unpacking RabbitMQ into $BUILD/rabbitmq"
    apt-cache depends rabbitmq-server | sed -n 's/.*Depends: \(erlang-[a-z-]*\)$/\1/p' |
        xargs apt-get download rabbitmq-server erlang-asn1 >/dev/null 2>&1 || exit 0
    for package in *.deb; do dpkg-deb -x "$package" . && rm "$package"; done
)

# Installed, gawk would become the system's awk.
unpack_gawk() (
    ! have gawk && have apt-get && mkdir -p "$BUILD/gawk" && cd "$BUILD/gawk" && [ ! -d usr ] || exit 0
    echo "deps: unpacking gawk into $BUILD/gawk"
    apt-get download gawk libsigsegv2 >/dev/null 2>&1 || exit 0
    for package in *.deb; do dpkg-deb -x "$package" . && rm "$package"; done
)

# For what Debian does not have, or only in an old version.
conda_into() { # FOLDER PACKAGE...
    folder=$(cd "$BUILD" && pwd)/$1
    shift
    [ ! -x "$folder/bin/$1" ] || return 0
    have micromamba || { echo "deps: there is no micromamba here, so the checks with conda-forge's $* are skipped"; return; }
    echo "deps: installing $* into $folder"
    micromamba create -y -p "$folder" --override-channels -c conda-forge "$@" \
        >"$BUILD/log/micromamba" 2>&1 </dev/null || tail -n 3 "$BUILD/log/micromamba"
}

# conda-forge and Debian's stable release may both have lcov 1.16, and lcov 2 is far stricter. It is only unpacked,
# with package lists of its own, so that nothing from Debian's unstable release gets into the system.
unpack_newest_lcov() {
    folder=$(cd "$BUILD" && pwd)/lcov-newest
    [ ! -x "$folder/usr/bin/genhtml" ] && have apt-get || return 0
    apt install -y libcapture-tiny-perl libdatetime-perl libtimedate-perl libjson-perl
    mkdir -p "$folder/lists/partial"
    echo 'deb http://deb.debian.org/debian unstable main' >"$folder/sources.list"
    set -- -o "Dir::Etc::SourceList=$folder/sources.list" -o Dir::Etc::SourceParts=/dev/null \
        -o "Dir::State::Lists=$folder/lists" -o "Dir::Cache=$folder"
    (cd "$folder" && apt-get "$@" update && apt-get "$@" download lcov && dpkg -x lcov_*.deb .) >"$BUILD/log/lcov" 2>&1 ||
        tail -n 3 "$BUILD/log/lcov"
}

advise() {
    case $(uname -s) in
    Darwin)
        echo "deps: 'make fuzz' needs libFuzzer, which Apple's clang lacks, and 'make coverage' can use lcov:"
        # shellcheck disable=SC2016 # for the user's shell
        echo '    brew install llvm lcov && export PATH="$(brew --prefix llvm)/bin:$PATH"'
        ;;
    FreeBSD)
        echo "deps: 'gmake coverage' can use lcov:"
        echo '    pkg install lcov'
        ;;
    esac
}

claim_build
mkdir -p "$BUILD/log"
case " $* " in *" nightly "*)
    have actionlint || conda_into actionlint actionlint
    conda_into zig zig
    conda_into lcov-conda lcov
    ;;
esac
look "$@"
if [ -z "$missing" ]; then
    echo "deps: nothing is missing"
elif ! have apt-get; then
    echo "deps: there is no apt here; without these, by their Debian names, some targets or tests are skipped: $missing"
    advise
elif [ "$(id -u)" -ne 0 ] && ! have sudo; then
    echo "deps: neither root nor sudo; without these some targets or tests are skipped: $missing"
else
    if ! ls /var/lib/apt/lists/*Packages* >/dev/null 2>&1; then
        apt update
        look "$@"
    fi
    echo "deps: installing $missing"
    without_cluster install_missing || tail -n 3 "$BUILD/log/apt"
    find_clang
    look "$@"
    [ -z "$missing" ] || echo "deps: still missing, so some targets or tests will be skipped: $missing"
fi

case " $* " in *" test "* | *" ci "*) ;; *) exit 0 ;; esac
# For reports/tests/export/readers_test.sh, reports/tests/cli/colours_test.sh and reports/tests/survey/browser_test.py.
npm_into readers @mermaid-js/tiny@12.4.0 edn-data@1.3.1 vscode-textmate@9.4.1 vscode-oniguruma@2.0.1 axe-core@4.14.2
# For the tests of real programs.
npm_into clients ioredis@6.2.0 redlock@5.0.0-beta.2 redis-semaphore@6.0.0 pg@8.23.1
unpack_servers
# For reports/tests/counts/coverage_test.sh and .ci/lint.sh.
case " $* " in *" ci "*)
    unpack_gawk
    npm_into typescript typescript@7.1.2
    ;;
esac
# For sim/tests/real/heavy_servers_test.sh and scenarios/tests/real/bugs_test.sh, whose bugs are in these versions.
case " $* " in *" nightly "*)
    unpack_rabbitmq
    unpack_newest_lcov
    for library in cron@1.1.0 cron@1.8.2; do npm_into "bugs/$library" $library; done
    for library in bullmq@5.52.2 bullmq@6.1.2 bullmq@6.3.13; do npm_into "bugs/$library" $library ioredis@5.11.1; done
    ;;
esac
