/** One Ctrl-C arrives twice if npm or a shell also forwards it. */
const repeatMs = 1_000;

/** Aborted by the first SIGTERM or SIGINT, for a graceful shutdown. Another signal, at least 1 s later, exits at once. */
export function stopOnSignals(): AbortSignal {
  const stop = new AbortController();
  let firstMs = 0;
  for (const name of ["SIGTERM", "SIGINT"] as const) {
    const onSignal = () => {
      if (!stop.signal.aborted) {
        firstMs = performance.now();
        stop.abort();
      } else if (performance.now() - firstMs >= repeatMs) {
        process.off(name, onSignal);
        process.kill(process.pid, name);
        // PID 1 in a container survives the signal.
        process.exit(1);
      }
    };
    process.on(name, onSignal);
  }
  return stop.signal;
}
