/** `npm run night` sets this. A test then plays more of what it plays by day. */
export const isNight = process.env["NIGHT"] === "true";
