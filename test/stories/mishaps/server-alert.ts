import { expect } from "vitest";

/** The key of a GitRepo that a server blocks. Other GitRepos can join that alert, so its key ends with the time. */
export const serverAlert: unknown = expect.stringMatching(/^\/\+\d+$/);
