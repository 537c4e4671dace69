#!/bin/sh
# A run changes no original, sees its own changes as on plain Linux, and sees nothing of another run.
# The programs run as the owner of the files, and only on files that this test has made. SEEDS=N tries more.
# Nightly: it plays several hundred runs.
# shellcheck disable=SC2016 # the nodes expand their own commands
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
compile files
compile limits
cp "$fencepost" "$work/fencepost"
fencepost=$work/fencepost files=$PWD/files project=$work/project app=$work/project/app unique=$(basename "$work")
seeds=${SEEDS:-$(samples && echo 15 || echo 100)}
as_owner=env owner=$(id -u):$(id -g) options="--user $(id -un)"

make_project() {
    rm -rf "$project"
    for top in "$app" "$project/neighbour"; do
        mkdir -p "$top/d/d" "$top/.e" "$top/d/.e"
        for file in a b d/a d/b d/d/a .e/a; do echo "$file" >"$top/$file"; done
        ln "$top/b" "$top/d/hard"
        ln -s d/a "$top/link"
    done
    ln -s "$project/neighbour" "$app/out"
}

# Any change of a file moves its ctime, also one of its owner or its extended attributes.
checksum() { find "$project" -printf '%p %y %m %s %l %T@ %C@\n' -type f -size -9M -exec cksum {} + | sort | cksum; }

# on_project NAME STATUS COMMAND...: runs Fencepost on w.fence in the project, which must stay as it is.
on_project() {
    cp w.fence "$app"
    chown -hR "$owner" "$project"
    before=$(checksum) what=$1 status=$2
    shift 2
    # shellcheck disable=SC2086 # a list of options
    check "$what, $where" "$status" "$@" --real $options "$app/w.fence"
    if [ "$(checksum)" = "$before" ]; then good; else bad 'the originals have changed'; fi
}

passes() { # NAME COMMAND
    one_node "$2 && echo passed all" 'at end: expect count prints "passed all" = 1'
    on_project "$1" 0 run --repeat 3
}

random_calls() {
    for seed in $(seq "$1" $(($1 + seeds - 1))); do
        make_project
        one_node "$files random_calls $project $seed"
        on_project "random calls from seed $seed" 0 trace
        sed -n 's/.*  w prints: //p' out >in_run
        (cd "$app" && $as_owner "$files" random_calls "$project" "$seed") >on_linux
        same in_run on_linux
        cat in_run >>all_calls
    done
}

ordinary_programs() {
    make_project
    mkdir -p "$app/deep/1/2/3/4/5/6/7/8" "$app/node_modules/x" "$app/many"
    (cd "$app/many" && seq 1500 | xargs touch)
    head -c 5000000 /dev/zero >"$app/large"
    printf '#!/bin/sh -e\necho "$0 $*"\n' >"$app/script"
    chmod 755 "$app/script"
    mkfifo "$app/pipe"
    passes 'each run begins with the same files' \
        'for f in large .e/a node_modules/x/new $HERE/a; do grep -qs new $f && exit; echo new >>$f || exit; done'
    passes 'marks in /tmp and /dev/shm' "mkdir /tmp/$unique.mark /dev/shm/$unique && test -d /dev/shm/$unique"
    is_not_there "/tmp/$unique.mark"
    is_not_there "/dev/shm/$unique"
    passes 'rm -r' 'rm -r deep many && mkdir many && test $(ls -A many | wc -l) = 0 && test ! -e deep'
    passes 'a file that is open by another hard link' 'exec 3<b && echo new >d/hard && grep -q new <&3'
    passes 'tar' 'tar cf t.tar d'
    passes 'a lock folder and a copied file grow old' \
        'mkdir l && cp a l/pid && rm d/a && sleep 120 && test $(find l l/pid d -maxdepth 0 -mmin +1 | wc -l) = 3'
    passes 'a long listing' 'rm many/7 && : >many/new && : >many/8 && test $(ls many | sort -u | wc -l) = 1500'
    passes 'a moved current folder' 'cd d/d && mv $HERE/d $HERE/m && test $(/bin/pwd) = $HERE/m/d && grep -q d/a ../a'
    passes 'a reader sees a later write' 'exec 3<a && echo new >>a && grep -q new <&3'
    passes 'so does a shared mapping' "$files mapped_reader"
    passes 'a lock on an inherited descriptor' 'exec 9<a && flock 9 && ! flock -n a true'
    passes 'a copy keeps its inode and time' 'i=$(stat -c %i.%Y a) && chmod 600 a && test $i = $(stat -c %i.%Y a)'
    passes 'a watcher sees no copying' "$files watcher"
    passes 'a named pipe' 'exec 3<>pipe && echo x >&3 && read -r x <pipe'
    passes 'a unix socket with a long path' "mkdir $(seq -s '' 50) && $files unix_socket $(seq -s '' 50)/socket"
    passes 'a script knows its name' "./script 1 2 | grep -qx './script 1 2'"
    passes 'a new interpreter' "cp /bin/echo e && echo '#!'\$HERE/e >script && \$HERE/script x | grep -q 'app/script x'"
    passes 'other ways to a file' "$files other_ways"
    exec 8<"$app/a" 9<"$app/d"
    flock 8 && flock 9
    passes 'locks outside the run do not count' 'flock -n 3 3<a && flock -n d true'
    exec 8<&- 9<&-

    truncate -s 2G "$app/d/huge"
    passes 'a file past the limit can be read and replaced' 'head -c 1 d/huge >x && : >d/huge'
    for change in 'echo >>d/huge' 'mv d m'; do
        one_node "$change; echo passed"
        on_project "$change is refused" 4 check
        says "w was stopped before it could change $app/d"
        says 'a run copies at most 1000 MB'
    done

    one_node 'echo line >>logs/w && ln -s ../a logs/a && echo new >logs/a && echo passed' 'writable "logs"'
    cp w.fence "$app"
    # shellcheck disable=SC2086
    check "a writable folder is really written, $where" 0 run --real $options "$app/w.fence"
    holds "$app/logs/w" line
    holds_not "$app/a" new
}

where='as this user'
random_calls 1
ordinary_programs

if [ "$(id -u)" -eq 0 ]; then
    where='as nobody' options=
    ordinary_programs
    where='as nobody, in a folder that only root can enter'
    mkdir -m 700 "$work/closed"
    project=$work/closed/project app=$work/closed/project/app
    ordinary_programs
    chmod 700 "$app"
    chmod 600 "$app/b"
    passes 'its public files can be changed' 'echo >>a && test $(wc -l <a) = 2 && ! cat b'
    for file in b ../neighbour/a; do
        one_node "echo >>$file; echo passed"
        on_project "$file cannot be copied" 4 run
        says '--user root'
    done
    passes 'a cache that cannot be written' '! mkdir ../neighbour/__pycache__'
    project=$work/project app=$work/project/app
    as_owner='setpriv --reuid 65533 --regid 65533 --clear-groups' owner=65533:65533
fi

where='as an ordinary user in a container'
under "$as_owner $PWD/limits container"
random_calls 10001
ordinary_programs
chmod 555 "$app/d"
passes 'a folder without write permission' 'echo >>d/a && ! touch d/new && ! rm -f d/b && test ! -w d'
chmod 755 "$app/d"

name='deposits of earlier runs do not hide a lost update'
if command -v sqlite3 >/dev/null; then
    make_project
    sqlite3 "$app/db" 'create table t (n, padding); insert into t values (0, zeroblob(5000000))'
    cat >w.fence <<'END'
fencepost 2
node w1 runs "n=$(sqlite3 db 'select n from t'); sleep 2; sqlite3 db 'update t set n = 1 +'$n && echo written"
node w2 runs "sleep 5; sqlite3 db 'update t set n = n + 1' && echo written"
may pause w1
at end: expect output "sqlite3 db 'select n from t'" >= count prints "written"
END
    on_project "$name" 1 check
    says 'The finding repeated 3 times in 3.'
else
    skip 'sqlite3 is missing (make deps)'
fi

name='each kind of call has worked at least once'
changing='open|creat|change|touch|make|link|remove|rename|write_file'
for call in $(grep -oE "[a-z0-9_]+, call_($changing)[,)]" "$tree/sim/real/call_table.c" | cut -d , -f 1) write mmap bind; do
    case $call in
    fchmodat2) ;;
    *xattr) holds all_calls "$call " ;; # not every file system has them
    *) if grep -qx "$call worked" all_calls; then good; else bad "$call has not"; fi ;;
    esac
done
conclude
