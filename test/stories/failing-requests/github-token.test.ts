import { failEachRequest } from "./each-request.ts";
import { mergedOnGitHub } from "./merged-on-github.ts";

failEachRequest(() => mergedOnGitHub("token"), [/compare/, /graphql/, /PATCH .*comments/]);
