/** The name that `send` uses instead of `SIGNALMAN_NAME`, in status contexts and comment markers. `run` must not use it. */
export const testInstanceName = "trial";
