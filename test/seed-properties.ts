import fc from "fast-check";

// Property tests generate the same inputs in every run, so a failure is reproducible. `PROPERTY_SEED=7 npm test` generates other
// inputs.
fc.configureGlobal({ seed: Number(process.env["PROPERTY_SEED"] ?? 1) });
