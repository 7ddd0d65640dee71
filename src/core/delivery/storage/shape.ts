import type { z } from "zod";

/** Requires a schema for every field, so none is forgotten. A field that an earlier version did not store must be optional. */
export type Shape<Stored> = Readonly<Record<keyof Stored, z.ZodType>>;
