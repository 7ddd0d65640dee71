import { expectTypeOf, test } from "vitest";
import type { Failure } from "./failure.ts";

type IsFailure<Flags> = Pick<Failure, "kind" | "message" | "clusters"> & Flags extends Failure ? true : false;

test("a flag compiles only in a state that has it", () => {
  expectTypeOf<IsFailure<{ standingSinceMs: 1; causeCommit: "a"; holdsChangeBack: true }>>().toEqualTypeOf<true>();
  expectTypeOf<IsFailure<{ isOnlyModified: true; isDrift: true }>>().toEqualTypeOf<true>();
  expectTypeOf<IsFailure<{ causeCommit: "a" }>>().toEqualTypeOf<false>();
  expectTypeOf<IsFailure<{ beganLater: true }>>().toEqualTypeOf<false>();
  expectTypeOf<IsFailure<{ hasOpenChange: true }>>().toEqualTypeOf<false>();
  expectTypeOf<IsFailure<{ holdsChangeBack: true }>>().toEqualTypeOf<false>();
  expectTypeOf<IsFailure<{ isDrift: true }>>().toEqualTypeOf<false>();
});
