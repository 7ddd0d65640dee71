/**
 * The words in the errors of Kubernetes' validation, Helm and Fleet, in lower case. There are too many sentences to list, and
 * each CRD adds its own, but they use few words. A password, a key or an address is not among these words.
 */
const words = `
a able about above absolute accepted access account accumulating accumulation action active activedeadlineseconds actual add
added additional additions address addresses admission affinity after again against agent aggregate aggregationrule alias all
allocate allocated allocation allotted allow allowed allowedtargetnamespaceselector allowprivilegeescalation alpha-numeric
alphabetic alphabetical alphanumeric alphanumerical already also always ambiguous an anchor and annotation annotations another
any api apigroup apiresource apis apiversion apiversions apparmor apparmorprofile appear applied apply applying approved are
args argument arguments array as ascii assigned assignment associative at atomic attempting authentication authority
authorization auto-generated availability available averagevalue back back-off backend backends backoff backofflimitperindex
backslash backsteps bad base64 be because been before begin behind being between beyond bidirectional binarydata binding bits
block blocked body bool boolean both bound broken build bundle bundledeployment bundledeployments bundles but by byte bytes call
called calling can can't canceled cannot canonical capabilities capacity case certificate certificatechainpath certificates
change changed changes character characters chars chart charts/ check choose cidr claim claims class cleaning cleanup cleared
client clone closing cluster clusterip clusterroleselector clustertrustbundle clustertrustbundlename code coerce colon command
commas comment commit comparison complete completed completedindexes completion completions completiontime compute condition
conditions config configmap configmapkeyref configmapref configmaps configuration configured conflict conflicting conflicts
connect connection consecutive considered consist constant constraints contain contained container containercreating
containerport containers containersnotready contains content contents context continue control controller conversion convert
converted converting copied copy corrupt could couldn't count counter cpu crashloopbackoff crashlooping crd crds create
createcontainerconfigerror created createnamespace creation credentialbundlepath cronjob current currently
currentvolumeattributesclassname daemonset dash data datasetname datasetuuid datasourceref deadline decimal declared decode
decoding decrease decremented default defaulted defaultrequest defined delete deleted deleting deletion deletionpropagation
deletions deletiontimestamp denied dependencies dependency dependent deploy deployed deploying deployment deployment's depth
dereference desired details detection determine dial did didn't different differs digit digits directly directory disable
disabled disallowed discover discovery divide divisor dns dns-1035 dns-1123 dns-1123-label dnsconfig dnspolicy do document does
doesn't doesnotexist domain domain-prefixed don't dots downloading downstream drift drivername dropped dry-run dryrun dual due duplicate
duration during dynamically each effect either element elements else empty emptydir enable enabled encode encountered end ending
endpointnamespace endpoints ensure entity entries entry environment eof ephemeral equal equalities errimagepull error errors
escape etcdserver evaluate evaluating event evicted exactly exceed exceeded exceeds except exclusive execute executing execution
exist existing exists expected expecting expired explicit expression extended external externally-accessible externalname
externaltrafficpolicy fail failed failedcreate failedindexes failure false family feature fetch field fieldpath fieldref fields
file filekeyref files final finalizer finalizers find finding finished first float float64 flow follow followed following for
forbidden force forceconflicts form format found fragment from fulfilled fully function future gate generatename generation get
gets gitreporestrictions give given gmsacredentialspec got graceperiodseconds grant greater group handle handled handler
handshake has hash have header healthy held helm helmop here hexdecimal hiding hold hook hooks host hostip hostipc hostname
hostnetwork hostpath hostpid hostprocess hosts hostusers hpa http https hugepages hyphen hyphens i/o iana id identical
identifier if ignore illegal image imagepullbackoff immutable implemented implicit imported in in-use including inclusive
incompatible incomplete increase incremented indentation index indexed indexes indicated indicator information ingress
ingressclassname init initcontainer initcontainers initiatorname inline inlinevolumespec inprogress input install
install/upgrade/rollback installation installed instantiate instead insufficient int int32 int64 integer interface internal
interpret interval into invalid invalidimagename io ip ipblock ipfamily iqn is iscsi issued issuing it items its job jobs json
keep key keypath keys kib kind kubectl kubernetes kubeversion kustomize label labels labelselector large larger last later
latest leader leading least left length less letter limit limited limiter limits line link-local linux list lists live liveness
load loadbalancer loaded local localhost logs long longer look looking lookup loopback lost lower lowercase lun malformed
malformedyamlerror managed manager mandatory manifest manually many map mapped mapping marshal match matched matches matching
matchlabelkeys max maxexpirationseconds maxfailedindexes maximum maxlength maxsurge maxunavailable may means memory merge
merging message metadata method metric metrics min minavailable mindomains minimum minlength minreadyseconds minreplicas minutes
mirror mismatch mismatchlabelkeys missing mode modes modified more most mount mounted mountpropagation multicast multiple must
mutable mutations mutually name named names nameserver nameservers namespace namespaced namespaces need needs negative neither
nested netbios never new newline nil no node nodename nodeport nodes nodeselector nodeselectorterms noexecute non non-apply
non-empty non-function non-increasing non-indexed non-init non-map non-negative non-nil non-null non-numeric non-resource
non-sidecar non-standard non-terminated non-zero none nonindexed nor not notin notready notreadyaddresses notrequired now null
number numeric object objects observed occurred oci octal of off offline old omit omits omitted on once one onexitcodes only
onpodconditions oomkilled operand operation operations operator option optional optionally options or order ordered ordinals
original orphandependents os other out outdated output overcommitable overflow overlap override owned owner ownership padded
pair pairs parameters paren parse parsing part partition parts patch patching path paths pathtype pattern peer pending per
per-pod percent percentage permission permissions permitted persistentvolume persistentvolumeclaim
persistentvolumeclaimretentionpolicy persistentvolumename persistentvolumesource pipeline please pod pod-level podcidr podcidrs
podfailurepolicy pods point pointer policies policy policytypes populate port ports position positive post post-install
post-rollback post-upgrade pre-install pre-rollback pre-upgrade preconditions prefix present prevented previous previously
primary printable privileged probe process processing profile progress progressing propagation propagationpolicy properties
property proposal provide provided providerid provisioned provisioner provisions pull pulling purge pvc qos qualified quantities
quantity query quota quoted raft range rate ratio raw rbac re-created reachability reached readiness readinessprobes reading
readonly readwriteoncepod ready readyreplicas reason rebuild received reclaimpolicy recognize reconcile reconciling record
recursion recycle reference referenced references referencing refresh refreshing refused regex registered registry regular
rejected relative release releases releasing remove removed renamed render rendered rendering reordered replace replica replicas
replicaset replicationcontroller repo report repository request requested requests require required requirement requires reserved reset
resize resized resizing resolve resolved resource resourceclaimname resourceclaims resourceclaimtemplatename resourcefieldref
resourcequotascopebesteffort resourcequotascopecrossnamespacepodaffinity resourcequotascopenotbesteffort
resourcequotascopenotterminating resourcequotascopeterminating resources resourceversion responded responsible restart
restarting restartpolicy restartpolicyrules result retrieve retrying return reuse revision revisionhistorylimit rfc right
roleref rollback rollback-on-failure rolled rolling rollout route rpc rule rules run runasusername running runtime satisfied
scalar scale scaling schedule scheduled scheduling schedulinggates schema schemas scope scoped search seccomp seccompprofile
secondary seconds secret secretkeyref secretref secrets section segments selector semantic sent separated sequence serializing
server server-side serversideapply service serviceaccount serviceaccountname services session set sethostnameasfqdn
shareprocessnamespace short should shrink sidecar signed signer signername signing simple simultaneously since sinceseconds
sincetime single singlestack size sizelimit skipping sleep slice source spaces spec specific specified specify specifying stack
stalled standard start started starting starttime state statefulset static status still storage storageclass strategy stream
strict string subchart subdomain subfield subpath subpathexpr subresource subscript subset succeeded succeededcount
succeededindexes succeeding successcriteriamet successful successpolicy such supplied supply support supported supports syntax
system tab tag taillines taint taints tandem target targeting targetwwns tcp template term terminal terminated terminating
termination terminationgraceperiodseconds than that the then there these this three three-way time timed timeout timezone tls to
together token tolerate toleration tolerations tolerationseconds too total tpl trailing transitioned true try turn two type
typed types tz uid unable unauthorized unavailable unbound unclosed undefined under underscore unexpected unexpectedly unhandled
unhealthy uninstall uninstallation uninstalled uninstalling unique unknown unless unmarshal unmarshaling unmasked unpacking
unreachable unready unrecognized unrestricted unschedulable unset unspecified unstructured unsupported unsuspended unterminated
until untolerated untyped up update updated updates updatestrategy updating upgrade upon upper upper-case upstream url urls
usage use used user using utilization uuid valid validate validating validation value values valuesfrom variable verbs verify
version violates violation visited volume volumeattributesclass volumeattributesclassname volumedevices volumemode volumemounts
volumes wait waiter waiting want warning was webhook were when which while whitespace whole wildcard will windows with within
without won't would writing wrong wwids x509 yaml yet you your zero zone
`;

const knownWords: ReadonlySet<string> = new Set(words.trim().split(/\s+/));

/** The plural and the tenses of a listed word are known too. */
export function isKnownWord(word: string): boolean {
  const lower = word.toLowerCase();
  return [lower, lower.replace(/(?<=...)(?:s|ed|ing)$/, ""), lower.replace(/(?<=...)(?:ed|ing)$/, "e")].some((it) =>
    knownWords.has(it),
  );
}
