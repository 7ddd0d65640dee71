import { z } from "zod";
import { type Version, versionKinds } from "./version.ts";

export const storedVersion = z.object({
  kind: z.enum(versionKinds),
  name: z.string(),
  version: z.string(),
  isSetInValues: z.literal(true).optional(),
  isMoved: z.literal(true).optional(),
} satisfies Record<keyof Version, z.ZodType>);
