#!/usr/bin/env bash
# Loads the pause image, which holds each Pod's namespaces. Kubernetes' own pause image would need a registry.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/settings.sh"
image=cluster.local/pause:1
if ctr images ls --quiet | grep -qx "$image"; then exit 0; fi
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
gcc -static -Os -s -x c -o "$folder/pause" - <<'C'
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>
static void end(int signal) { (void)signal; _exit(0); }
static void reap(int signal) { (void)signal; while (waitpid(-1, 0, WNOHANG) > 0); }
int main(void) { signal(SIGINT, end); signal(SIGTERM, end); signal(SIGCHLD, reap); for (;;) pause(); }
C
printf 'FROM scratch\nCOPY pause /pause\nUSER 65535:65535\nENTRYPOINT ["/pause"]\n' >"$folder/Dockerfile"
buildah build --quiet --tag "$image" "$folder" >/dev/null
"$here/load.sh" "$image"
