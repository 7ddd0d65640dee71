/** `npm run night` sets this. Tests then run more cases than in a normal run. */
export const isNight = process.env["NIGHT"] === "true";
