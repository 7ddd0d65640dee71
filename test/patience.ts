/** How long a test waits for an event in real time. It only ends a test that hangs, so no machine should be slow enough to reach it. */
export const patienceMs = 120_000;
