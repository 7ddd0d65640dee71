import { failEachRequest } from "./each-request.ts";
import { mergedOnGitHub } from "./merged-on-github.ts";

failEachRequest(() => mergedOnGitHub("app"), [/access_tokens/, /installation /, /GET \/app /, /compare/, /PATCH .*comments/]);
