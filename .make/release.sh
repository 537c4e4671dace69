# shellcheck shell=sh
# Sourced by dist.sh and deb.sh: the version, and the one time that all their files get.
. .make/steps.sh
export LC_ALL=C
umask 022

version=$(sed -n 's/^#define VERSION "\(.*\)"$/\1/p' fencepost.c)
: "${version:?fencepost.c does not define VERSION}"

# Git alone would also answer for a repository that an unpacked archive lies in.
is_clone() { [ -e .git ] && have git; }

# In an unpacked archive every file has the time of the commit.
if [ -z "${SOURCE_DATE_EPOCH:-}" ]; then
    SOURCE_DATE_EPOCH=$(if is_clone; then git log -1 --no-show-signature --format=%ct; else date -r fencepost.c +%s; fi)
fi
export SOURCE_DATE_EPOCH
case $SOURCE_DATE_EPOCH in
*[!0-9]*) echo "SOURCE_DATE_EPOCH is a number of seconds, not '$SOURCE_DATE_EPOCH'" >&2 && exit 2 ;;
esac
