import { z } from "zod";

// The fields that both an event and a comment have.

export const eventTimeSchema = z.string().describe("ISO 8601, UTC: 2026-11-23T12:00:00.000Z");

export const eventInstallationSchema = z.string().describe('Installation name (SIGNALMAN_NAME); "" if unset');

export const eventTargetSchema = z
  .strictObject({ name: z.string().describe('Target name; "" for clusters that match no target') })
  .describe("The stage, as defined in the Notification's targets");
