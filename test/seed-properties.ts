import fc from "fast-check";

// Property tests draw the same inputs in every run, so a failure can be repeated. `PROPERTY_SEED=7 npm test` draws other inputs.
fc.configureGlobal({ seed: Number(process.env["PROPERTY_SEED"] ?? 1) });
