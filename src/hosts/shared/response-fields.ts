import type { z } from "zod";

type Widened<Value> = Value extends string ? string : Value extends number | boolean ? Value : unknown;

/**
 * The fields that a schema may read from a response of the host's own type, so that the type checker finds a wrong name or type:
 * `z.object({ login: z.string() } satisfies ResponseFields<User>)`. Any field may be null or absent, which the hosts' types
 * seldom declare.
 */
export type ResponseFields<Body> = {
  readonly [Name in keyof Body as string extends Name ? never : Name]?: z.ZodType<
    unknown,
    Widened<NonNullable<Body[Name]>> | null | undefined
  >;
};
