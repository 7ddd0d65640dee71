/** The placeholder for a part of an error that may hold a Secret's value. */
export const withheldPlaceholder = "[withheld]";

const { raw } = String;
const placeholder = raw`\[withheld\]`;

/** The name of a Kubernetes object. A value that a chart used as a name does not match unless it is a valid name. */
const name = raw`(?:[a-z0-9][-a-z0-9.:]{0,252}|${placeholder})`;
const qualifiedName = raw`(?:${name}?/)?${name}`;
const policy = raw`[a-z0-9][-a-z0-9.]{0,252}`;
const kind = raw`[A-Z][A-Za-z0-9]{1,62}`;
const group = raw`(?:\.[-a-z0-9.]{1,253})?`;
const version = raw`(?:[-a-z0-9.]{0,253}/)?v\d\w{0,16}`;
const goType = raw`(?:\[\]|map\[string\]){0,3}(?:interface \{\}|[\w.*]{1,100})`;
const chartFile = raw`[-\w./]{0,200}templates/[-\w./]{1,200}`;
const afterTemplateLine = raw`(?<=templates/[-\w./]{1,200}:\d{1,9}\)?: )`;

/** `[0]`, `[app.kubernetes.io/name]`, or a key of a list as server-side apply names it: `[name="web"]`. */
const subscript = raw`\[(?:[-\w./]{0,253}|(?:(?:name="[-\w.]{1,253}"|protocol="[A-Z]+"|\w{0,63}=${placeholder}),?){1,3})\]`;
const steps = raw`(?:\.[-\w/]{1,253}|${subscript})`;
const path = raw`\.?[A-Za-z]\w{0,62}${steps}{0,30}`;
const rootedPath = raw`(?:…[A-Za-z]+|\.?(?:spec|metadata|data|stringData|binaryData|status))${steps}{1,30}`;
/** Only the API server writes the path of a conflict, so it may have any root, such as `.rules` or `.webhooks`. */
const conflictPath = raw`\.[A-Za-z]\w{0,62}${steps}{0,30}`;
const manager = raw`"[-\w./]{1,128}"(?: with subresource "[a-z]{1,30}")?(?: using ${version}(?: at [-\d]{10}T[:\d]{8}Z)?)?`;
const rejection = raw`(?:Invalid|Required|Unsupported|Duplicate) value|Forbidden|Not found|Too (?:long|many)|field not declared`;
const invalidObject = raw`${kind}${group} "${name}?" is invalid`;

/** The comma before the next field in Kubernetes' list of rejected fields. */
export const beforeNextField = new RegExp(raw`, (?=(?:${path}|<nil>|\[\]): (?:${rejection}|Internal error)|${placeholder}: )`);

const bundleState = "(?:Ready|NotReady|WaitApplied|ErrApplied|OutOfSync|Pending|Modified|WaitingForDependency)";
const dependency = raw`${name} \(state: ${bundleState}, accepted: ${bundleState}(?:, ${bundleState}){0,8}\)`;

/** The patterns that are kept even in free text (`beforeFreeText`). A secret value is very unlikely to match one of them. */
const unambiguous = [
  invalidObject,
  raw`resource ${kind}/${name}?/${name}(?= )`,
  raw`${rootedPath}(?=:| in body | of type )`,
  raw`\.Values(?:\.\w{1,63}){1,30}`,
  raw`(?:[a-z][A-Za-z]{0,62}(?:\.[a-z][A-Za-z]{0,62}){1,9}|[Pp]assword)(?= is required| must be (?:set|provided|specified))`,
  raw`(?:object)?\.?(?:spec${steps}|metadata\.(?:name|namespace|generateName|labels|annotations))${steps}{0,30}`,
  raw`(?:resources\.)?(?:limits|requests)\.(?:cpu|memory|storage|ephemeral-storage)(?:=${placeholder})?|resources\.(?:limits|requests)`,
  // Gatekeeper begins each line with a constraint. Kyverno lists policies and their rules as YAML, and folds long lines.
  raw`\[(?<=gatekeeper\.sh" denied the request: (?:[^]{0,2000}\n)?\[)(?:denied by )?${policy}\](?= )`,
  raw`(?<=\n)(?<=following policies:? ?\n[^]{0,2000})${policy}:\n  ${policy}(?=: )`,
  raw`'validation (?:error|failure)|[Rr]ule\s+${policy}(?:\[\d\])?\s+failed\s+at\s+path\s+/(?:spec|metadata|data)/[-\w./]{0,500}'?`,
];

/** The patterns that a secret value can match by chance. They are kept only if the text before them is recognized. */
const ambiguous = [
  raw`${kind}${group} "${name}"(?=: | not found| in namespace | has timed out| is progressing)`,
  raw`[a-z]{2,62}s${group} "${name}"(?= not found)`,
  raw`${path}(?=: (?:${rejection}|expected |duplicate entries))`,
  raw`(?<=\n- )(?:${path}|\(root\))(?=: )`,
  raw`(?:than|than or equal to|at most|at least|between \d{1,9} and|RFC|line|input byte|generation is) \d{1,9}%?`,
  raw`'(?:[-_./*:,\]}]|\.\.)'`,
  raw`(?:in|in the) namespace "${name}?"|[Cc]ontainers? "${name}"(?= must )`,
  raw`${chartFile}|values(?::\d+){1,2}`,
];

/** Fleet's messages for a resource that is not ready. A value can match these by chance too. */
const progress = [
  raw`(?:[Rr]eplicas|Available|Ready|[Uu]pdated|Current|Labelled|failed|Pending termination): \d{1,9}(?:/\d{1,9})?`,
  raw`Job in progress\. success: ?\d{1,9}, active: \d{1,9}`,
  raw`PVC is not Bound\. phase: (?:Pending|Lost)|Pod is in the Pending phase|Pod phase not available|Containers in CrashLoop state`,
  raw`Missing \.status\.(?:desiredNumberScheduled|observedGeneration)`,
];

/** The patterns that name a resource. */
const resources = [
  raw`[a-z]{2,62}s${group} "${name}"(?= is forbidden| already exists|: the object has been modified)`,
  raw`(?:secrets|configmaps|namespaces|serviceaccounts?|services?) "${name}"(?= not found)`,
  raw`${kind} "${name}"(?= in namespace "| has timed out)`,
  raw`release ${name}(?= failed[:,])|service account ${qualifiedName}(?=: )`,
  raw`(?<=cannot (?:patch|create|update|delete|replace) )"${name}" with kind ${kind}`,
  raw`object ${qualifiedName} ${version}, Kind=${kind}`,
  raw`\(?${qualifiedName}; ${version}, Kind=${kind}\)?`,
  raw`${version}, (?:Kind=${kind}|Resource=[a-z]+)`,
  raw`${kind} in version "${version}"(?: cannot be handled as a ${kind})?`,
  raw`no matches for kind "${kind}" in version "${version}"`,
  raw`for name: "${name}?" namespace: "${name}?" from ""`,
  raw`^${kind} ${qualifiedName}(?=: | is missing| has another owner| is not in the commit| differs)`,
  raw`^[a-z0-9]{1,63}${group} ${qualifiedName} (?:(?:\[?(?:progressing|error|failed),?){1,2}\]|modified|missing|extra|is not owned by us)`,
];

/** The patterns that name a field, or a location in a chart. */
const fields = [
  raw`(?<=: )${path}(?= in body )`,
  raw`(?:unknown|duplicate|missing required) field "${path}"(?: in (?:io|com)\.[\w.]{1,253})?`,
  raw`duplicate entries for key ${subscript}|chart\.metadata\.(?:name|version|apiVersion|type)`,
  raw`ValidationError\(${path}\)`,
  raw`into Go (?:struct field ${path}|value) of type ${goType}`,
  raw`(?<=differs in |differs in [^ ]{1,999}, |differs in [^ ]{1,999}, [^ ]{1,999}, )${path}(?: and \d+ more)?`,
  raw`(?<=\n- )at '(?:/[-\w.]{1,253}){0,30}'(?=: )`,
  raw`(?:missing|additional) propert(?:y|ies) '\w{1,63}'(?:, '\w{1,63}'){0,20}`,
  raw`values don't meet the specifications of the schema\(s\) in the following chart\(s\):(?:\s${name}(?<!:))?`,
  raw`(?:template: )?${chartFile}(?::\d+){1,2}|template: values(?::\d+){1,2}|(?:Chart|values|kustomization|fleet)\.yaml`,
  raw`(?:warning: )?Hook (?:pre|post)-[a-z]{1,9} ${chartFile}`,
  raw`no template "[-\w./]{1,200}" associated with template "gotpl"|wrong number of args for \w{1,30}: want (?:at least )?\d got \d`,
  raw`(?:securityContext(?:\.\w{1,63}){1,3}|host(?:Network|PID|IPC))(?:=(?:true|false|\["ALL"\]))?|[a-zA-Z]{1,63} != (?:true|false)`,
  raw`(?:execution|parse) error (?:at|in) \(${chartFile}(?::\d+){0,2}\)`,
  raw`executing "(?!gotpl)[-\w./]{1,400}" at <(?:[-\w.$|() ]|"[-\w./]{0,100}"){1,200}>`,
  // The template that `tpl` runs is a value, and so is the name of a field in it.
  raw`nil pointer evaluating (?<!error calling tpl:[^]*)${goType}(?:\.\w{1,63})?`,
  raw`can't evaluate field \w{1,63} in type ${goType}`,
  raw`map has no entry for key "[-\w./]{1,253}"`,
  raw`error calling (?!tpl)[a-z]\w{1,30}(?=:)`,
  raw`${afterTemplateLine}(?:unexpected (?:\{\{(?:end|else)\}\}|"[^\w"]")|bad character U\+00[2-7][0-9A-F] '\W')`,
  raw`${afterTemplateLine}(?:function "\w{1,63}" not defined|undefined variable "\$\w{1,63}")`,
];

/** The patterns of causes whose names and numbers come from the cluster or from a schema, and not from a chart's values. */
const causes = [
  raw`dependent bundle\(s\) are not ready: \[[-a-z0-9. ]{0,1000}\]`,
  raw`waiting for dependent bundle\(s\) to reach an accepted state: ${dependency}(?:; ${dependency}){0,50}`,
  raw`no bundles matching labels [-\w./=,!() ]{1,1000}? in namespace ${name}`,
  raw`key [-\w.]{1,253} is missing from (?:secret|configmap) ${qualifiedName}, can't use it in valuesFrom`,
  raw`cluster ${name} in namespace ${name}(?=: )`,
  raw`(?:admission|calling) webhook "${name}"`,
  raw`(?:ValidatingAdmissionPolicy|with binding) '${name}'`,
  raw`(?:exceeded|failed) quota: ${policy}(?=[,:])`,
  raw`violates PodSecurity "[a-z]+:[\w.]+"`,
  raw`User "system:serviceaccount:${name}" cannot [a-z]+ resource "[a-z/]+" in API group "${name}?"`,
  raw`(?<=Unsupported value: "?${placeholder}"?: )supported values: "[-\w./]{0,63}"(?:, "[-\w./]{0,63}"){0,50}`,
  raw`(?<= in body )should (?:match '[^\n]{1,300}?'(?=$|, |\])|be one of \[[-\w./ ]{1,500}\])`,
  raw`must match the regular expression '\^[^']{1,100}\$'`,
  raw`of type (?:integer|string|boolean|number|object|array|int32|int64)`,
  raw`(?:got|given:|expected|want) (?:(?:\[\]|map\[string\])?interface \{\}|float64|int64|int|integer|string|boolean|bool|number|numeric \(int or float\)|object|array|null|map|list)(?=$|[,;\n])`,
  raw`error code: \d{3}|\(get [a-z]+${group}\)`,
  raw`key "(?:app\.kubernetes\.io/managed-by|meta\.helm\.sh/release-name(?:space)?)"|must be set to "Helm"`,
  raw`conflicts? with ${manager}(?::\s(?:- )?${conflictPath}(?:\n- ${conflictPath}){0,20})?`,
  raw`with \d{1,3} conflicts?|\d{1,5}/\d{1,5} nodes are available|(?:api|error|field|node|option|resource)\(s\)`,
  raw`missing in charts/ directory: ${name}(?:, ${name}){0,20}`,
  raw`range of valid ports is \d+-\d+`,
  raw`(?:chart requires kubeVersion: [-\d.<>=~^x|, ]{1,63} which is incompatible with Kubernetes) v[-\w.+]{1,63}`,
  raw`cannot unmarshal (?:!![a-z]{3,9}|string|number|bool|object|array)`,
  raw`'(?:replicas|ordinals|template|updateStrategy|revisionHistoryLimit|minReadySeconds)'`,
  raw`'persistentVolumeClaimRetentionPolicy'|\x60(?:immutable|selector|template)\x60`,
  raw`\d{1,3} errors? occurred|(?:job|pod) ${name} failed(?:: (?:BackoffLimitExceeded|DeadlineExceeded))?`,
];

/**
 * Causes that are kept even among unknown words. They include the phrases by which `core/verdict` distinguishes a temporary error
 * from a permanent one, so that redaction changes no verdict.
 */
const phrases = [
  "field is immutable|unknown field|field not declared in schema|failed to create typed patch object|illegal base64 data",
  "YAML parse error|MalformedYAMLError|error converting YAML to JSON|Progress deadline exceeded|does not match pattern",
  "already allocated|failed to allocate|CRDs?|error calling lookup|waiting for dependenc(?:y|ies)",
  "timed out waiting for the condition|context deadline exceeded|connection refused|no endpoints available|i/o timeout",
  "no such file or directory'?|nil pointer evaluating",
].join("|");

/** Joins patterns into one regular expression. A match is kept unredacted, and must end at a word boundary. */
const joinPatterns = (patterns: readonly string[]) => new RegExp(raw`(?:${patterns.join("|")})(?=$|[\s:,;.)\]])`, "y");

const withheld = `"?${placeholder}"?`;
const specific = [...causes, ...unambiguous, ...resources, ...fields, phrases, withheld];

/**
 * All patterns. The first match wins. `progress` is first, because `Pending termination: 1` also begins like a kind and a name.
 */
export const safePattern = joinPatterns([...progress, ...specific, ...ambiguous]);

export const safeAfterUnknownWord = joinPatterns(specific);

/**
 * The colon after which an error has free text, written by a chart or an admission webhook. Most patterns are unsafe there:
 * `Password "x": too short` would be mistaken for a resource and its name.
 */
export const beforeFreeText =
  /(?<=execution error at \([^()\s]{1,500}\)|error calling (?:fail|required)|denied (?:the )?request):/;
export const safeInFreeText = joinPatterns([...unambiguous, phrases, withheld]);

/** The words after which Helm, Go's templates or the API server print a value without quotes. */
export const beforeUnquotedValue = new RegExp(
  [
    raw`range can't iterate over |error calling tpl: (?!cannot parse template ")`,
    raw`(?:got|but found|given:|received|(?<!Required )values?:|invalid value|invalid map key:) (?!"|-?\d+: |${placeholder})`,
  ].join("|"),
  "y",
);

/** The positions at which a tool's own text certainly resumes after a value: the next rejected object or field, or a cause. */
export const resumePoint = new RegExp(
  raw`(?:${[
    invalidObject,
    raw`(?:${rootedPath}|data|spec|type)(?=: (?:${rejection}))`,
    raw`(?<=: |\n)(?:must|may not|should|cannot|a valid|a lowercase) `,
    raw`(?<=\n- )at '[/']|(?<=\n {1,9})${rootedPath}: (?:expected |duplicate entries)`,
    raw`values don't meet the |yaml: (?:line \d|unmarshal errors)|cannot unmarshal \w+ into Go |failed calling webhook|(?:${phrases})\b`,
  ].join("|")})`,
  "y",
);
