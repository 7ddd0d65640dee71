# Made by `npm run generate` from the schemas that the program uses. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: notifications.signalman.dev
  annotations:
    helm.sh/resource-policy: keep
spec:
  group: signalman.dev
  names:
    kind: Notification
    listKind: NotificationList
    plural: notifications
    singular: notification
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          description: Defines which GitRepo events in its namespace are sent to which destinations.
          required:
            - spec
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              type: object
              properties:
                suspend:
                  description: "Mutes the entire Notification. Default: false."
                  type: boolean
                timing:
                  description: Durations that determine when a rollout is considered deployed or failed.
                  type: object
                  properties:
                    settle:
                      description: "How long all resources must stay ready before success is reported. Default: 15s."
                      type: string
                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                      minLength: 1
                      maxLength: 20
                      x-kubernetes-validations:
                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                            duration(self)].all(it, it >= duration('0s') && it <= duration('10m'))"
                          message: expected 0s to 10m
                    errorGrace:
                      description: "How long a cluster error can last before it is reported as a failure. Fleet often recovers automatically. Values
                        below 10s are treated as 10s. Default: 3m, or 10s for permanent errors such as an invalid manifest."
                      type: string
                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                      minLength: 1
                      maxLength: 20
                      x-kubernetes-validations:
                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                            duration(self)].all(it, it >= duration('0s') && it <= duration('168h'))"
                          message: expected 0s to 168h
                    notReadyDeadline:
                      description: "How long a bundle can remain not ready, or a rollout can stall, before it is reported as failed. Default: 10m."
                      type: string
                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                      minLength: 1
                      maxLength: 20
                      x-kubernetes-validations:
                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                            duration(self)].all(it, it >= duration('1s') && it <= duration('168h'))"
                          message: expected 1s to 168h
                    maxHold:
                      description: "How long a webhook message is delayed if the git host cannot be queried for the commit order. Default: 10m."
                      type: string
                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                      minLength: 1
                      maxLength: 20
                      x-kubernetes-validations:
                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                            duration(self)].all(it, it >= duration('0s') && it <= duration('168h'))"
                          message: expected 0s to 168h
                maxOffline:
                  description: 'Maximum number of offline clusters to exclude from an outcome, or a percentage such as "10%" (rounded down). Never
                    excludes a failed cluster or all clusters. Default: 0.'
                  pattern: ^[0-9]{1,2}%$
                  minimum: 0
                  x-kubernetes-int-or-string: true
                targetsFrom:
                  description: Name of a Notification in this namespace, or of a ClusterNotification, to inherit targets from (match, timing,
                    maxOffline and modified). Entries in targets override inherited targets with the same name.
                  type: string
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  minLength: 1
                  maxLength: 253
                modified:
                  description: "How to handle live resources that differ from the commit: report a failure after errorGrace, or ignore the modified
                    fields. Default: failure."
                  type: string
                  enum:
                    - failure
                    - ignore
                overrides:
                  description: "Name of the ClusterNotification, or Notification in this namespace, to override for the selected GitRepos. Default:
                    the ClusterNotification with the same name."
                  type: string
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  minLength: 1
                  maxLength: 253
                gitRepos:
                  description: "GitRepos to report on. Default: all in the Notification's namespace."
                  type: object
                  properties:
                    names:
                      description: Glob patterns. At least one must match the GitRepo name.
                      type: array
                      minItems: 1
                      maxItems: 50
                      x-kubernetes-list-type: set
                      items:
                        type: string
                        pattern: ^[-a-z0-9.*?]+$
                        minLength: 1
                        maxLength: 253
                    selector:
                      description: Kubernetes label selector for the GitRepos.
                      type: object
                      properties:
                        matchLabels:
                          description: Labels that the GitRepos must have, with these values.
                          type: object
                          maxProperties: 20
                          x-kubernetes-validations:
                            - rule: self.all(key, key.matches('^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                              message: a label key may contain only letters, digits, -, _ and ., after an optional prefix/
                          additionalProperties:
                            type: string
                            pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                            maxLength: 63
                        matchExpressions:
                          description: Label selector requirements. All must match.
                          type: array
                          maxItems: 20
                          items:
                            type: object
                            required:
                              - key
                              - operator
                            x-kubernetes-validations:
                              - rule: "self.operator in ['In', 'NotIn'] ? has(self.values) && self.values.size() > 0 : !has(self.values) || self.values.size() ==
                                  0"
                                message: In and NotIn require at least one value; Exists and DoesNotExist do not accept values
                                fieldPath: .values
                            properties:
                              key:
                                description: Label key.
                                type: string
                                pattern: ^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                minLength: 1
                                maxLength: 317
                              operator:
                                description: In and NotIn compare the label with values. Exists and DoesNotExist check only the key. NotIn also matches if the
                                  label is absent.
                                type: string
                                enum:
                                  - In
                                  - NotIn
                                  - Exists
                                  - DoesNotExist
                              values:
                                description: Values for In and NotIn.
                                type: array
                                maxItems: 50
                                items:
                                  type: string
                                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                                  maxLength: 63
                helmOps:
                  description: "HelmOps to report on (webhook and history destinations only). {} selects all in the Notification's namespace.
                    Default: none."
                  type: object
                  properties:
                    names:
                      description: Glob patterns. At least one must match the HelmOp name.
                      type: array
                      minItems: 1
                      maxItems: 50
                      x-kubernetes-list-type: set
                      items:
                        type: string
                        pattern: ^[-a-z0-9.*?]+$
                        minLength: 1
                        maxLength: 253
                    selector:
                      description: Kubernetes label selector for the HelmOps.
                      type: object
                      properties:
                        matchLabels:
                          description: Labels that the HelmOps must have, with these values.
                          type: object
                          maxProperties: 20
                          x-kubernetes-validations:
                            - rule: self.all(key, key.matches('^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                              message: a label key may contain only letters, digits, -, _ and ., after an optional prefix/
                          additionalProperties:
                            type: string
                            pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                            maxLength: 63
                        matchExpressions:
                          description: Label selector requirements. All must match.
                          type: array
                          maxItems: 20
                          items:
                            type: object
                            required:
                              - key
                              - operator
                            x-kubernetes-validations:
                              - rule: "self.operator in ['In', 'NotIn'] ? has(self.values) && self.values.size() > 0 : !has(self.values) || self.values.size() ==
                                  0"
                                message: In and NotIn require at least one value; Exists and DoesNotExist do not accept values
                                fieldPath: .values
                            properties:
                              key:
                                description: Label key.
                                type: string
                                pattern: ^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                minLength: 1
                                maxLength: 317
                              operator:
                                description: In and NotIn compare the label with values. Exists and DoesNotExist check only the key. NotIn also matches if the
                                  label is absent.
                                type: string
                                enum:
                                  - In
                                  - NotIn
                                  - Exists
                                  - DoesNotExist
                              values:
                                description: Values for In and NotIn.
                                type: array
                                maxItems: 50
                                items:
                                  type: string
                                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                                  maxLength: 63
                destinations:
                  description: Destinations that receive messages. Optional in an override, or if a target defines destinations.
                  type: array
                  minItems: 1
                  maxItems: 20
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  items:
                    type: object
                    required:
                      - name
                    x-kubernetes-validations:
                      - rule: "[has(self.github), has(self.gitea), has(self.gitlab), has(self.webhook), has(self.history)].filter(it, it).size() < 2"
                        message: only one of github, gitea, gitlab, webhook, history may be set; use a separate destination for each
                      - rule: "[has(self.github), has(self.gitea), has(self.gitlab), has(self.webhook), has(self.history)].filter(it, it).size() > 0 ||
                          has(self.events) || has(self.on) || has(self.__true__) || has(self.when) || has(self.unchanged) ||
                          has(self.untargeted) || has(self.order) || has(self.suspend)"
                        message: a destination requires github, gitea, gitlab, webhook, history, or a field that overrides an inherited destination
                      - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.events) || self.events.all(it, it in
                          ['GitRepoDeploying', 'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                        message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                          GitRepoWaiting
                        fieldPath: .events
                      - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.on) || self.on.all(it, it in ['GitRepoDeploying',
                          'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                        message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                          GitRepoWaiting
                        fieldPath: .on
                      - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.__true__) || self.__true__.all(it, it in
                          ['GitRepoDeploying', 'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                        message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                          GitRepoWaiting
                      - rule: "[has(self.events), has(self.on), has(self.__true__)].filter(it, it).size() < 2"
                        message: events and its former name, on, are both set. Keep events
                      - rule: "!has(self.history) || !has(self.events) && !has(self.when) && !has(self.unchanged) && !has(self.order)"
                        message: a history destination receives every event in order, so it does not support events, when, unchanged, order
                    properties:
                      name:
                        description: Destination name, unique in the Notification. Streams are stored under this name.
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        minLength: 1
                        maxLength: 63
                      events:
                        description: "Events to send. Default for git hosts: GitRepoDeploying (except for repositoryDispatch), GitRepoReady,
                          GitRepoFailed, GitRepoRolledBack and, for comments, GitRepoWaiting. Default for webhooks: the preset's
                          events or, without a preset, GitRepoReady, GitRepoFailed, GitRepoRolledBack and GitRepoDegraded."
                        type: array
                        minItems: 1
                        maxItems: 27
                        x-kubernetes-list-type: set
                        items:
                          type: string
                          enum:
                            - GitRepoAdded
                            - GitRepoRemoved
                            - GitRepoDeploying
                            - GitRepoWaiting
                            - GitRepoReady
                            - GitRepoFailed
                            - GitRepoRolledBack
                            - GitRepoDegraded
                            - BundleDeployed
                            - BundleFailed
                            - BundleDrifted
                            - ClusterOffline
                            - ClusterOnline
                            - GitRepoUnreadable
                            - GitRepoReadable
                            - GitRepoBehind
                            - GitRepoCaughtUp
                            - BundleRemoved
                            - ClusterRemoved
                            - AppDeploying
                            - AppWaiting
                            - AppDeployed
                            - AppRolledBack
                            - AppWarning
                            - AppFailed
                            - AppRecovered
                            - AppRemoved
                      when:
                        description: CEL expression evaluated against the event data. If it is false, the event is treated as if it were not in `events`.
                        type: string
                        minLength: 1
                        maxLength: 1024
                      unchanged:
                        description: "skip omits GitRepos and stages that a commit does not change. New failures, recoveries and rollbacks are still sent.
                          Default: skip for deployments, otherwise report."
                        type: string
                        enum:
                          - report
                          - skip
                      untargeted:
                        description: "Event to send when Fleet uninstalls an app because a cluster's labels or groups changed: AppRemoved (removal) or
                          AppFailed (failure), which triggers a page. Default: removal."
                        type: string
                        enum:
                          - removal
                          - failure
                      order:
                        description: "latest sends only the newest state once the receiver is reachable. every sends all messages in order. Default:
                          latest."
                        type: string
                        enum:
                          - latest
                          - every
                      suspend:
                        description: "Mutes this destination. Default: false."
                        type: boolean
                      github:
                        description: Reports to the GitRepo's repository on GitHub. Set exactly one of commitStatus, checkRun, pullRequestComment,
                          deployment, repositoryDispatch.
                        type: object
                        x-kubernetes-validations:
                          - rule: "[has(self.commitStatus), has(self.checkRun), has(self.pullRequestComment), has(self.deployment),
                              has(self.repositoryDispatch)].filter(it, it).size() == 1"
                            message: exactly one of commitStatus, checkRun, pullRequestComment, deployment, repositoryDispatch is required
                        properties:
                          commitStatus:
                            description: Sets a commit status on the deployed commit.
                            type: object
                            properties:
                              context:
                                description: "Name of the status. Can be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                  `fleet/<namespace>/<gitrepo>`, or `fleet/<namespace>@<branch>` for a group, followed by
                                  target.name in parentheses. SIGNALMAN_NAME, if set, is added as a prefix."
                                type: string
                                pattern: ^[^\\]*[^\\\s][^\\]*$
                                minLength: 1
                                maxLength: 255
                              description:
                                description: Template for the status text, truncated to 140 characters. Can also use status.state and status.description (the
                                  default text). Replaced commits keep the default text.
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 1024
                              group:
                                description: "repository combines the namespace's GitRepos that track the same repository and branch into one status, which
                                  succeeds when all are deployed. Default: gitRepo."
                                type: string
                                enum:
                                  - gitRepo
                                  - repository
                              scope:
                                description: "apps reports only on the apps that the commit changed. gitRepo reports on all apps in the GitRepo. Gates, groups and
                                  destinations that omit GitRepoDeploying, GitRepoReady or GitRepoFailed always cover all apps.
                                  Default: gitRepo."
                                type: string
                                enum:
                                  - gitRepo
                                  - apps
                              healthyFor:
                                description: Soak time, such as 30m or 3d. Makes the status a gate, which succeeds once the commit has been healthy on every
                                  cluster for this long. A gate's default name is `gate/<namespace>/<gitrepo>`.
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                    message: expected 1s to 720h
                              unreadyGrace:
                                description: "Grace period for a gate. Resources that are not ready for less than this (for example, during autoscaling) pause the
                                  soak time instead of restarting it. Does not apply to errors or crash loops. Default: 0s."
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                    message: expected 0s to 1h
                              pullRequestHeads:
                                description: "Also sets the final status on the head commits of the pull requests included in the rollout. Default: true."
                                type: boolean
                              targetUrl:
                                description: "HTTP(S) URL that the status links to. The part after the host can be a template; inserted values are
                                  percent-encoded. Default: the board if available, otherwise the pull request or commit."
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: isURL(self) && url(self).getHostname() != ''
                                    message: must be a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL must not contain a username or password
                          checkRun:
                            description: Creates a check run on the deployed commit, listing clusters and errors. Requires a GitHub App.
                            type: object
                            properties:
                              scope:
                                description: "apps reports only on the apps that the commit changed. gitRepo reports on all apps in the GitRepo. Gates, groups and
                                  destinations that omit GitRepoDeploying, GitRepoReady or GitRepoFailed always cover all apps.
                                  Default: gitRepo."
                                type: string
                                enum:
                                  - gitRepo
                                  - apps
                              detailsUrl:
                                description: "HTTP(S) URL of the Details link. The part after the host can be a template. Default: the check's page on GitHub."
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: isURL(self) && url(self).getHostname() != ''
                                    message: must be a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL must not contain a username or password
                          pullRequestComment:
                            description: Posts one comment on each pull request in a rollout, and updates it as the state changes.
                            type: object
                            properties:
                              body:
                                description: "Markdown template for the comment, shared by all targets. Can use pullRequest and rows; inserted values are escaped.
                                  Default: the outcome, the errors and a status table."
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 32768
                              announceFailures:
                                description: "Posts one additional comment that mentions the author if the pull request's change fails or is rolled back after the
                                  first comment was posted. (Editing a comment does not notify anyone.) The additional comment is
                                  updated on recovery. Default: false."
                                type: boolean
                              cherryPicks:
                                description: "Also comments on the original pull request of a commit created by git cherry-pick -x. Default: false."
                                type: boolean
                              previews:
                                description: "Also comments on open pull requests from the branch that a GitRepo tracks. Default: false."
                                type: boolean
                              sources:
                                description: "Application repositories on the same host whose pull requests also receive comments, such as cart: acme/cart. Set
                                  the label source.signalman.dev/cart in fleet.yaml to the full SHA that the bundle deploys."
                                type: object
                                maxProperties: 100
                                additionalProperties:
                                  type: string
                                  pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                  minLength: 1
                                  maxLength: 255
                          deployment:
                            description: Creates a GitHub deployment for each rollout and updates its status. Does not auto-merge or wait for checks.
                            type: object
                            properties:
                              environment:
                                description: "Environment name. Can be a template. Default: `fleet/<namespace>/<gitrepo>`, followed by target.name in parentheses.
                                  Deployments with the same name share one GitHub environment."
                                type: string
                                minLength: 1
                                maxLength: 255
                              environmentUrl:
                                description: HTTP(S) URL of the View deployment link. Can be a template; inserted values are percent-encoded.
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*|([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]|\{\{[-A-Za-z0-9._
                                  ]+\}\})*\{\{[-A-Za-z0-9._
                                  ]+\}\}[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*\.[A-Za-z0-9][-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*)([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: self.matches('^https?://[^/?#]*\\{\\{') || (isURL(self) && url(self).getHostname() != '')
                                    message: must be a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL must not contain a username or password
                              logUrl:
                                description: HTTP(S) URL of the deployment log. The part after the host can be a template.
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: isURL(self) && url(self).getHostname() != ''
                                    message: must be a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL must not contain a username or password
                              production:
                                description: "Whether this is a production environment. Default: true only for the environment named production."
                                type: boolean
                              transient:
                                description: "Whether the environment is temporary, such as a preview. Default: false."
                                type: boolean
                          repositoryDispatch:
                            description: Triggers GitHub Actions workflows in the repository. `github.event.client_payload` contains the event.
                            type: object
                            properties:
                              eventType:
                                description: "Event type to list in the workflow's `on.repository_dispatch.types`. Default: fleet."
                                type: string
                                pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                                minLength: 1
                                maxLength: 100
                          auth:
                            description: Credentials to use instead of Signalman's GitHub App or token. Set either tokenSecretRef or appSecretRef.
                            type: object
                            x-kubernetes-validations:
                              - rule: has(self.tokenSecretRef) != has(self.appSecretRef)
                                message: exactly one of tokenSecretRef and appSecretRef is required
                            properties:
                              tokenSecretRef:
                                description: A GitHub token.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                              appSecretRef:
                                description: Secret with the appId and privateKey (PEM) of a GitHub App.
                                type: object
                                required:
                                  - name
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                          apiUrl:
                            description: API URL of another GitHub instance, such as https://github.example.com/api/v3 for GitHub Enterprise Server. Requires
                              auth. Only repositories on that instance receive reports.
                            type: string
                            pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                            minLength: 1
                            maxLength: 2048
                            x-kubernetes-validations:
                              - rule: isURL(self) && url(self).getHostname() != ''
                                message: must be a URL with a host
                              - rule: "!self.matches('^https?://[^/?#]*@')"
                                message: a URL must not contain a username or password; use auth
                          sshHost:
                            description: Host in the GitRepos' SSH URLs, if it differs from the apiUrl host.
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            minLength: 1
                            maxLength: 253
                          tls:
                            description: TLS settings for apiUrl.
                            type: object
                            required:
                              - caSecretRef
                            properties:
                              caSecretRef:
                                description: CA certificates (PEM) to trust instead of the system certificates.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                      gitea:
                        description: Reports to the GitRepo's repository on Gitea. Set exactly one of commitStatus, pullRequestComment.
                        type: object
                        x-kubernetes-validations:
                          - rule: "[has(self.commitStatus), has(self.pullRequestComment)].filter(it, it).size() == 1"
                            message: exactly one of commitStatus, pullRequestComment is required
                        properties:
                          commitStatus:
                            description: Sets a commit status on the deployed commit.
                            type: object
                            properties:
                              context:
                                description: "Name of the status. Can be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                  `fleet/<namespace>/<gitrepo>`, or `fleet/<namespace>@<branch>` for a group, followed by
                                  target.name in parentheses. SIGNALMAN_NAME, if set, is added as a prefix."
                                type: string
                                pattern: ^[^\\]*[^\\\s][^\\]*$
                                minLength: 1
                                maxLength: 255
                              description:
                                description: Template for the status text, truncated to 140 characters. Can also use status.state and status.description (the
                                  default text). Replaced commits keep the default text.
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 1024
                              group:
                                description: "repository combines the namespace's GitRepos that track the same repository and branch into one status, which
                                  succeeds when all are deployed. Default: gitRepo."
                                type: string
                                enum:
                                  - gitRepo
                                  - repository
                              scope:
                                description: "apps reports only on the apps that the commit changed. gitRepo reports on all apps in the GitRepo. Gates, groups and
                                  destinations that omit GitRepoDeploying, GitRepoReady or GitRepoFailed always cover all apps.
                                  Default: gitRepo."
                                type: string
                                enum:
                                  - gitRepo
                                  - apps
                              healthyFor:
                                description: Soak time, such as 30m or 3d. Makes the status a gate, which succeeds once the commit has been healthy on every
                                  cluster for this long. A gate's default name is `gate/<namespace>/<gitrepo>`.
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                    message: expected 1s to 720h
                              unreadyGrace:
                                description: "Grace period for a gate. Resources that are not ready for less than this (for example, during autoscaling) pause the
                                  soak time instead of restarting it. Does not apply to errors or crash loops. Default: 0s."
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                    message: expected 0s to 1h
                              pullRequestHeads:
                                description: "Also sets the final status on the head commits of the pull requests included in the rollout. Default: true."
                                type: boolean
                              targetUrl:
                                description: "HTTP(S) URL that the status links to. The part after the host can be a template; inserted values are
                                  percent-encoded. Default: the board if available, otherwise the pull request or commit."
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: isURL(self) && url(self).getHostname() != ''
                                    message: must be a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL must not contain a username or password
                          pullRequestComment:
                            description: Posts one comment on each pull request in a rollout, and updates it as the state changes.
                            type: object
                            properties:
                              body:
                                description: "Markdown template for the comment, shared by all targets. Can use pullRequest and rows; inserted values are escaped.
                                  Default: the outcome, the errors and a status table."
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 32768
                              announceFailures:
                                description: "Posts one additional comment that mentions the author if the pull request's change fails or is rolled back after the
                                  first comment was posted. (Editing a comment does not notify anyone.) The additional comment is
                                  updated on recovery. Default: false."
                                type: boolean
                              cherryPicks:
                                description: "Also comments on the original pull request of a commit created by git cherry-pick -x. Default: false."
                                type: boolean
                              previews:
                                description: "Also comments on open pull requests from the branch that a GitRepo tracks. Default: false."
                                type: boolean
                              sources:
                                description: "Application repositories on the same host whose pull requests also receive comments, such as cart: acme/cart. Set
                                  the label source.signalman.dev/cart in fleet.yaml to the full SHA that the bundle deploys."
                                type: object
                                maxProperties: 100
                                additionalProperties:
                                  type: string
                                  pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                  minLength: 1
                                  maxLength: 255
                          auth:
                            description: Credentials. Required.
                            type: object
                            required:
                              - tokenSecretRef
                            properties:
                              tokenSecretRef:
                                description: Token with the write:repository, write:issue and read:user scopes. Its user needs write access to the repository.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                          apiUrl:
                            description: URL of the Gitea instance, such as https://gitea.example.com, with or without /api/v1. Required. Only repositories on
                              that host receive reports.
                            type: string
                            pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                            minLength: 1
                            maxLength: 2048
                            x-kubernetes-validations:
                              - rule: isURL(self) && url(self).getHostname() != ''
                                message: must be a URL with a host
                              - rule: "!self.matches('^https?://[^/?#]*@')"
                                message: a URL must not contain a username or password; use auth
                          sshHost:
                            description: Host in the GitRepos' SSH URLs, if it differs from the apiUrl host.
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            minLength: 1
                            maxLength: 253
                          tls:
                            description: TLS settings for apiUrl.
                            type: object
                            required:
                              - caSecretRef
                            properties:
                              caSecretRef:
                                description: CA certificates (PEM) to trust instead of the system certificates.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                      gitlab:
                        description: Reports to the GitRepo's repository on GitLab. Set exactly one of commitStatus, pullRequestComment, deployment.
                        type: object
                        x-kubernetes-validations:
                          - rule: "[has(self.commitStatus), has(self.pullRequestComment), has(self.deployment)].filter(it, it).size() == 1"
                            message: exactly one of commitStatus, pullRequestComment, deployment is required
                        properties:
                          commitStatus:
                            description: Sets a commit status. It appears as a job in the commit's pipeline, so a failed rollout fails that pipeline.
                            type: object
                            properties:
                              context:
                                description: "Name of the status. Can be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                  `fleet/<namespace>/<gitrepo>`, or `fleet/<namespace>@<branch>` for a group, followed by
                                  target.name in parentheses. SIGNALMAN_NAME, if set, is added as a prefix."
                                type: string
                                pattern: ^[^\\]*[^\\\s][^\\]*$
                                minLength: 1
                                maxLength: 255
                              description:
                                description: Template for the status text, truncated to 140 characters. Can also use status.state and status.description (the
                                  default text). Replaced commits keep the default text.
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 1024
                              group:
                                description: "repository combines the namespace's GitRepos that track the same repository and branch into one status, which
                                  succeeds when all are deployed. Default: gitRepo."
                                type: string
                                enum:
                                  - gitRepo
                                  - repository
                              scope:
                                description: "apps reports only on the apps that the commit changed. gitRepo reports on all apps in the GitRepo. Gates, groups and
                                  destinations that omit GitRepoDeploying, GitRepoReady or GitRepoFailed always cover all apps.
                                  Default: gitRepo."
                                type: string
                                enum:
                                  - gitRepo
                                  - apps
                              healthyFor:
                                description: Soak time, such as 30m or 3d. Makes the status a gate, which succeeds once the commit has been healthy on every
                                  cluster for this long. A gate's default name is `gate/<namespace>/<gitrepo>`.
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                    message: expected 1s to 720h
                              unreadyGrace:
                                description: "Grace period for a gate. Resources that are not ready for less than this (for example, during autoscaling) pause the
                                  soak time instead of restarting it. Does not apply to errors or crash loops. Default: 0s."
                                type: string
                                pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                minLength: 1
                                maxLength: 20
                                x-kubernetes-validations:
                                  - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                      duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                    message: expected 0s to 1h
                              targetUrl:
                                description: "HTTP(S) URL that the status links to. The part after the host can be a template; inserted values are
                                  percent-encoded. Default: the board if available, otherwise the pull request or commit."
                                type: string
                                pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                minLength: 1
                                maxLength: 2048
                                x-kubernetes-validations:
                                  - rule: isURL(self) && url(self).getHostname() != ''
                                    message: must be a URL with a host
                                  - rule: "!self.matches('^https?://[^/?#]*@')"
                                    message: a URL must not contain a username or password
                          pullRequestComment:
                            description: Posts one comment on each pull request in a rollout, and updates it as the state changes.
                            type: object
                            properties:
                              body:
                                description: "Markdown template for the comment, shared by all targets. Can use pullRequest and rows; inserted values are escaped.
                                  Default: the outcome, the errors and a status table."
                                type: string
                                pattern: \S
                                minLength: 1
                                maxLength: 32768
                              announceFailures:
                                description: "Posts one additional comment that mentions the author if the pull request's change fails or is rolled back after the
                                  first comment was posted. (Editing a comment does not notify anyone.) The additional comment is
                                  updated on recovery. Default: false."
                                type: boolean
                              cherryPicks:
                                description: "Also comments on the original pull request of a commit created by git cherry-pick -x. Default: false."
                                type: boolean
                              previews:
                                description: "Also comments on open pull requests from the branch that a GitRepo tracks. Default: false."
                                type: boolean
                              sources:
                                description: "Application repositories on the same host whose pull requests also receive comments, such as cart: acme/cart. Set
                                  the label source.signalman.dev/cart in fleet.yaml to the full SHA that the bundle deploys."
                                type: object
                                maxProperties: 100
                                additionalProperties:
                                  type: string
                                  pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                  minLength: 1
                                  maxLength: 255
                          deployment:
                            description: Creates a deployment for each rollout, with one environment per GitRepo and stage. Does not affect pipelines.
                            type: object
                            properties:
                              environment:
                                description: "Environment name. Can be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                  `<namespace>.<gitrepo>`, followed by a dot and target.name. SIGNALMAN_NAME, if set, is added as
                                  a prefix."
                                type: string
                                pattern: ^([-A-Za-z0-9_./ ]|\{\{[^{}]*\}\})+$
                                minLength: 1
                                maxLength: 255
                          auth:
                            description: Credentials. Required.
                            type: object
                            required:
                              - tokenSecretRef
                            properties:
                              tokenSecretRef:
                                description: Token with the api scope. On a protected branch, its role must be allowed to merge or push (usually Maintainer).
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                          apiUrl:
                            description: URL of the GitLab instance, such as https://gitlab.com, with or without /api/v4. Required. Only repositories on that
                              host receive reports.
                            type: string
                            pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                            minLength: 1
                            maxLength: 2048
                            x-kubernetes-validations:
                              - rule: isURL(self) && url(self).getHostname() != ''
                                message: must be a URL with a host
                              - rule: "!self.matches('^https?://[^/?#]*@')"
                                message: a URL must not contain a username or password; use auth
                          sshHost:
                            description: Host in the GitRepos' SSH URLs, if it differs from the apiUrl host.
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            minLength: 1
                            maxLength: 253
                          tls:
                            description: TLS settings for apiUrl.
                            type: object
                            required:
                              - caSecretRef
                            properties:
                              caSecretRef:
                                description: CA certificates (PEM) to trust instead of the system certificates.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                      webhook:
                        description: Sends an HTTP request to any receiver.
                        type: object
                        x-kubernetes-validations:
                          - rule: "!has(self.body) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                            message: GET and HEAD requests have no body
                            fieldPath: .body
                          - rule: "!has(self.url) || !has(self.urlSecretRef)"
                            message: url and urlSecretRef are both set
                            fieldPath: .urlSecretRef
                          - rule: "!has(self.url) || !has(self.tls) || !self.url.startsWith('http://')"
                            message: tls cannot be used with an http:// URL
                            fieldPath: .tls
                          - rule: "!has(self.auth) || !has(self.auth.header) || !has(self.headers) || self.headers.all(it, it.lowerAscii() !=
                              self.auth.header.name.lowerAscii())"
                            message: auth.header also sets this header
                            fieldPath: .headers
                          - rule: "!has(self.auth) || !has(self.auth.body) || !((has(self.method) && self.method in ['GET', 'HEAD']) || (has(self.contentType)
                              && self.contentType.startsWith('text/plain')))"
                            message: auth.body requires a JSON or form body
                            fieldPath: .auth.body
                          - rule: "!has(self.format) || self.format == 'template' || !has(self.body)"
                            message: "body is used only with format: template"
                            fieldPath: .body
                          - rule: "!has(self.format) || self.format == 'template' || !has(self.contentType)"
                            message: "contentType is used only with format: template"
                            fieldPath: .contentType
                          - rule: has(self.remember) == has(self.followUp)
                            message: remember and followUp must be set together
                            fieldPath: .remember
                          - rule: "!has(self.remember) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                            message: GET and HEAD requests cannot have follow-ups
                            fieldPath: .remember
                          - rule: "!has(self.perCommit) || !self.perCommit || (!has(self.followUp) && (!has(self.format) || self.format == 'template'))"
                            message: "perCommit requires format: template and cannot be used with followUp"
                            fieldPath: .perCommit
                        properties:
                          preset:
                            description: Provides the body, events and other settings for a service. `when` is combined with the preset's filter; other fields
                              override the preset.
                            type: string
                            enum:
                              - slack
                              - slack-api
                              - slack-one-message
                              - teams
                              - mattermost
                              - mattermost-one-message
                              - discord
                              - discord-one-message
                              - issue
                              - pagerduty
                          channel:
                            description: Channel that the preset's bot posts to. Can be a template. Available in other templates as `channel`.
                            type: string
                            minLength: 1
                            maxLength: 256
                          url:
                            description: HTTP(S) URL of the receiver. The part after the host can be a template; inserted values are percent-encoded.
                            type: string
                            pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                            minLength: 1
                            maxLength: 2048
                            x-kubernetes-validations:
                              - rule: isURL(self) && url(self).getHostname() != ''
                                message: must be a URL with a host
                              - rule: "!self.matches('^https?://[^/?#]*@')"
                                message: a URL must not contain a username or password; use auth
                          urlSecretRef:
                            description: Receiver URL from a Secret, instead of url. Cannot be a template.
                            type: object
                            required:
                              - name
                              - key
                            properties:
                              name:
                                description: Name of the Secret.
                                type: string
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                minLength: 1
                                maxLength: 253
                              key:
                                description: Key in the Secret.
                                type: string
                                pattern: ^[-._a-zA-Z0-9]+$
                                minLength: 1
                                maxLength: 253
                          query:
                            description: 'Query parameters to set in the URL (including a URL from a Secret), such as wait: "true". Other parameters are
                              preserved. Templates are not supported.'
                            type: object
                            maxProperties: 10
                            additionalProperties:
                              type: string
                              pattern: ^[A-Za-z0-9_.~-]+$
                              minLength: 1
                              maxLength: 100
                          method:
                            description: "HTTP method. GET and HEAD requests have no body. Default: POST."
                            type: string
                            enum:
                              - POST
                              - PUT
                              - PATCH
                              - DELETE
                              - GET
                              - HEAD
                              - OPTIONS
                          headers:
                            description: Additional request headers. Values can be templates. For secrets, use auth.
                            type: object
                            maxProperties: 20
                            x-kubernetes-validations:
                              - rule: self.all(name, name.size() <= 100 && name.matches(r"^[-A-Za-z0-9!#$%&'*+.^_`|~]+$"))
                                message: a header name may contain only letters, digits and -
                              - rule: self.all(name,
                                  !name.matches('(?i)^(webhook-|signalman-|(connection|content-encoding|content-length|expect|host|http2-settings|keep-alive|proxy-authenticate|proxy-authorization|proxy-connection|te|trailer|transfer-encoding|upgrade|content-type|authorization|cookie)$)'))
                                message: this header is set by Signalman or its HTTP client; use contentType and auth
                            additionalProperties:
                              type: string
                              pattern: ^([!-~]([ -~]*[!-~])?)?$
                              maxLength: 256
                          format:
                            description: "event sends the event as JSON. cloudevents sends it as a structured CloudEvent 1.0. template sends the rendered
                              body. Default: event."
                            type: string
                            enum:
                              - event
                              - cloudevents
                              - template
                          contentType:
                            description: "Content type for format: template. Inserted values are escaped accordingly, and JSON is validated before sending.
                              text/plain is always sent with charset=utf-8. Default: application/json."
                            type: string
                            enum:
                              - application/json
                              - application/x-www-form-urlencoded
                              - text/plain
                              - text/plain; charset=utf-8
                          body:
                            description: "Request body for format: template. A Handlebars template rendered with the event data."
                            type: string
                            minLength: 1
                            maxLength: 32768
                          auth:
                            description: Request authentication. Set exactly one of bearer, basic, header or body.
                            type: object
                            x-kubernetes-validations:
                              - rule: "[has(self.bearer), has(self.basic), has(self.header), has(self.body)].filter(it, it).size() == 1"
                                message: exactly one of bearer, basic, header and body is required
                            properties:
                              bearer:
                                description: Bearer authentication with a token from a Secret.
                                type: object
                                required:
                                  - secretRef
                                properties:
                                  secretRef:
                                    description: The token.
                                    type: object
                                    required:
                                      - name
                                      - key
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        type: string
                                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        description: Key in the Secret.
                                        type: string
                                        pattern: ^[-._a-zA-Z0-9]+$
                                        minLength: 1
                                        maxLength: 253
                              basic:
                                description: Basic authentication with a username and password from a Secret.
                                type: object
                                required:
                                  - usernameSecretRef
                                  - passwordSecretRef
                                properties:
                                  usernameSecretRef:
                                    description: The username.
                                    type: object
                                    required:
                                      - name
                                      - key
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        type: string
                                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        description: Key in the Secret.
                                        type: string
                                        pattern: ^[-._a-zA-Z0-9]+$
                                        minLength: 1
                                        maxLength: 253
                                  passwordSecretRef:
                                    description: The password.
                                    type: object
                                    required:
                                      - name
                                      - key
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        type: string
                                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        description: Key in the Secret.
                                        type: string
                                        pattern: ^[-._a-zA-Z0-9]+$
                                        minLength: 1
                                        maxLength: 253
                              header:
                                description: A header whose value comes from a Secret.
                                type: object
                                required:
                                  - name
                                  - secretRef
                                properties:
                                  name:
                                    description: Header name, such as X-Api-Key, or Authorization for a custom scheme.
                                    type: string
                                    pattern: ^[-A-Za-z0-9!#$%&'*+.^_`|~]+$
                                    minLength: 1
                                    maxLength: 100
                                    x-kubernetes-validations:
                                      - rule: "!self.matches('(?i)^(webhook-|signalman-|(connection|content-encoding|content-length|expect|host|http2-settings|keep-alive\
                                          |proxy-authenticate|proxy-authorization|proxy-connection|te|trailer|transfer-encoding|u\
                                          pgrade|content-type)$)')"
                                        message: this header is set by Signalman or its HTTP client
                                  secretRef:
                                    description: The full header value.
                                    type: object
                                    required:
                                      - name
                                      - key
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        type: string
                                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        description: Key in the Secret.
                                        type: string
                                        pattern: ^[-._a-zA-Z0-9]+$
                                        minLength: 1
                                        maxLength: 253
                              body:
                                description: A top-level field added to a JSON or form body, with its value from a Secret.
                                type: object
                                required:
                                  - secretRef
                                properties:
                                  field:
                                    description: Field name, such as routing_key. Omit the field from the template. Required unless the preset provides it.
                                    type: string
                                    pattern: ^[-_a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 64
                                  secretRef:
                                    description: The field value.
                                    type: object
                                    required:
                                      - name
                                      - key
                                    properties:
                                      name:
                                        description: Name of the Secret.
                                        type: string
                                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                        minLength: 1
                                        maxLength: 253
                                      key:
                                        description: Key in the Secret.
                                        type: string
                                        pattern: ^[-._a-zA-Z0-9]+$
                                        minLength: 1
                                        maxLength: 253
                          signing:
                            description: Signs requests according to Standard Webhooks 1.0, in the webhook-signature header.
                            type: object
                            required:
                              - secretRef
                            properties:
                              secretRef:
                                description: "Signing secret: whsec_ followed by 24 to 64 random bytes in base64."
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                              previousSecretRef:
                                description: Previous secret, for rotation. Requests are signed with both secrets.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                          tls:
                            description: TLS settings for the receiver.
                            type: object
                            x-kubernetes-validations:
                              - rule: has(self.caSecretRef) || has(self.clientCertSecretRef)
                                message: caSecretRef or clientCertSecretRef is required
                            properties:
                              caSecretRef:
                                description: CA certificates (PEM) to trust instead of the system certificates.
                                type: object
                                required:
                                  - name
                                  - key
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in the Secret.
                                    type: string
                                    pattern: ^[-._a-zA-Z0-9]+$
                                    minLength: 1
                                    maxLength: 253
                              clientCertSecretRef:
                                description: A kubernetes.io/tls Secret with the client certificate (tls.crt) and key (tls.key).
                                type: object
                                required:
                                  - name
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    minLength: 1
                                    maxLength: 253
                          deliveredWhen:
                            description: CEL expression evaluated against `answer`, the response body (parsed as JSON if possible). If set, delivery succeeds
                              only when the status is 2xx and the expression is true.
                            type: string
                            minLength: 1
                            maxLength: 1024
                          remember:
                            description: Named values to save from the response to the first request. Each is a CEL expression on `answer` that returns a
                              string or integer. Available in followUp as remembered.NAME.
                            type: object
                            maxProperties: 5
                            x-kubernetes-validations:
                              - rule: size(self) > 0 && self.all(name, name.size() <= 32 && name.matches('^[a-z][a-zA-Z0-9]*$'))
                                message: at least one value is required; names must be alphanumeric and start with a lowercase letter
                            additionalProperties:
                              type: string
                              minLength: 1
                              maxLength: 1024
                          followUp:
                            description: Requests for later messages, for example to edit or reply to the first message. Requires remember.
                            type: object
                            required:
                              - requests
                            properties:
                              per:
                                description: "With commit, later messages about the same commit are sent as follow-ups. With failure, only a failure sends the
                                  first request, and later messages are sent as follow-ups until the failure is resolved. Default:
                                  commit."
                                type: string
                                enum:
                                  - commit
                                  - failure
                              lostWhen:
                                description: "CEL expression evaluated against `status` and `answer` when a follow-up is rejected. If it is true, the first
                                  request is resent. Default: status in [301, 404, 410]."
                                type: string
                                minLength: 1
                                maxLength: 1024
                              requests:
                                description: Requests sent in order to the webhook's host, with its headers and credentials. If one fails, all are retried.
                                type: array
                                minItems: 1
                                maxItems: 3
                                items:
                                  type: object
                                  x-kubernetes-validations:
                                    - rule: "!has(self.body) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                                      message: GET and HEAD requests have no body
                                      fieldPath: .body
                                  properties:
                                    when:
                                      description: CEL expression evaluated against the event data. If set, the request is sent only when it is true.
                                      type: string
                                      minLength: 1
                                      maxLength: 1024
                                    method:
                                      description: "HTTP method. Default: the webhook's method."
                                      type: string
                                      enum:
                                        - POST
                                        - PUT
                                        - PATCH
                                        - DELETE
                                        - GET
                                        - HEAD
                                        - OPTIONS
                                    path:
                                      description: "Path template. With a leading /, it replaces the path and query of the webhook URL; otherwise it is appended to the
                                        path. Default: the webhook URL."
                                      type: string
                                      pattern: ^([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})+$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: "!self.matches('^([a-zA-Z]+:)?//')"
                                          message: a follow-up is sent to the webhook's host; specify only the path
                                    body:
                                      description: "Body template, in the webhook's contentType. Default: the webhook's body, rendered for this message."
                                      type: string
                                      minLength: 1
                                      maxLength: 32768
                          mentions:
                            description: "Maps git host usernames (case-insensitive) to chat user IDs, such as ada: U0123456789. Matching authors of pull
                              requests and pushed commits are available in templates as mentions."
                            type: object
                            maxProperties: 500
                            additionalProperties:
                              type: string
                              pattern: ^[A-Za-z0-9][A-Za-z0-9_.@+-]*$
                              minLength: 1
                              maxLength: 128
                          mentionGroup:
                            description: "Group to mention on failures, such as the on-call team: a Slack user group ID, Discord role ID or Mattermost group
                              name. Available in templates as mentionGroup."
                            type: string
                            pattern: ^[A-Za-z0-9][A-Za-z0-9_.@+-]*$
                            minLength: 1
                            maxLength: 128
                          perCommit:
                            description: "Sends one request per commit whose status changes, including replaced and rolled-back commits. Templates receive
                              that commit as `commit`; body can also use status.state and status.description. Default: false."
                            type: boolean
                          timeout:
                            description: "Request timeout. Default: 10s."
                            type: string
                            pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                            minLength: 1
                            maxLength: 20
                            x-kubernetes-validations:
                              - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                  duration(self)].all(it, it >= duration('1s') && it <= duration('30s'))"
                                message: expected 1s to 30s
                      history:
                        description: Records the current deployment and recent rollouts of each GitRepo and stage in a RolloutHistory. Has no fields.
                          Cannot be combined with events, when, unchanged or order.
                        type: object
                      "on":
                        description: Former name of events. Use events instead.
                        type: array
                        minItems: 1
                        maxItems: 27
                        x-kubernetes-list-type: set
                        items:
                          type: string
                          enum:
                            - GitRepoAdded
                            - GitRepoRemoved
                            - GitRepoDeploying
                            - GitRepoWaiting
                            - GitRepoReady
                            - GitRepoFailed
                            - GitRepoRolledBack
                            - GitRepoDegraded
                            - BundleDeployed
                            - BundleFailed
                            - BundleDrifted
                            - ClusterOffline
                            - ClusterOnline
                            - GitRepoUnreadable
                            - GitRepoReadable
                            - GitRepoBehind
                            - GitRepoCaughtUp
                            - BundleRemoved
                            - ClusterRemoved
                            - AppDeploying
                            - AppWaiting
                            - AppDeployed
                            - AppRolledBack
                            - AppWarning
                            - AppFailed
                            - AppRecovered
                            - AppRemoved
                      "true":
                        description: Former name of events. Use events instead.
                        type: array
                        minItems: 1
                        maxItems: 27
                        x-kubernetes-list-type: set
                        items:
                          type: string
                          enum:
                            - GitRepoAdded
                            - GitRepoRemoved
                            - GitRepoDeploying
                            - GitRepoWaiting
                            - GitRepoReady
                            - GitRepoFailed
                            - GitRepoRolledBack
                            - GitRepoDegraded
                            - BundleDeployed
                            - BundleFailed
                            - BundleDrifted
                            - ClusterOffline
                            - ClusterOnline
                            - GitRepoUnreadable
                            - GitRepoReadable
                            - GitRepoBehind
                            - GitRepoCaughtUp
                            - BundleRemoved
                            - ClusterRemoved
                            - AppDeploying
                            - AppWaiting
                            - AppDeployed
                            - AppRolledBack
                            - AppWarning
                            - AppFailed
                            - AppRecovered
                            - AppRemoved
                targets:
                  description: Groups of clusters, usually stages, that are reported separately. GitRepoReady for a target means that all its
                    clusters are ready. Clusters that match no target belong to the unnamed target.
                  type: array
                  minItems: 1
                  maxItems: 20
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  items:
                    type: object
                    required:
                      - name
                    properties:
                      name:
                        description: Target name, unique in the Notification. Appended to default status contexts. Streams are stored under this name.
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        minLength: 1
                        maxLength: 63
                      suspend:
                        description: "Mutes the target. Default: false."
                        type: boolean
                      timing:
                        description: Durations that determine when a rollout is considered deployed or failed.
                        type: object
                        properties:
                          settle:
                            description: "How long all resources must stay ready before success is reported. Default: 15s."
                            type: string
                            pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                            minLength: 1
                            maxLength: 20
                            x-kubernetes-validations:
                              - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                  duration(self)].all(it, it >= duration('0s') && it <= duration('10m'))"
                                message: expected 0s to 10m
                          errorGrace:
                            description: "How long a cluster error can last before it is reported as a failure. Fleet often recovers automatically. Values
                              below 10s are treated as 10s. Default: 3m, or 10s for permanent errors such as an invalid manifest."
                            type: string
                            pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                            minLength: 1
                            maxLength: 20
                            x-kubernetes-validations:
                              - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                  duration(self)].all(it, it >= duration('0s') && it <= duration('168h'))"
                                message: expected 0s to 168h
                          notReadyDeadline:
                            description: "How long a bundle can remain not ready, or a rollout can stall, before it is reported as failed. Default: 10m."
                            type: string
                            pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                            minLength: 1
                            maxLength: 20
                            x-kubernetes-validations:
                              - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                  duration(self)].all(it, it >= duration('1s') && it <= duration('168h'))"
                                message: expected 1s to 168h
                          maxHold:
                            description: "How long a webhook message is delayed if the git host cannot be queried for the commit order. Default: 10m."
                            type: string
                            pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                            minLength: 1
                            maxLength: 20
                            x-kubernetes-validations:
                              - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                  duration(self)].all(it, it >= duration('0s') && it <= duration('168h'))"
                                message: expected 0s to 168h
                      maxOffline:
                        description: Overrides spec.maxOffline for this target.
                        pattern: ^[0-9]{1,2}%$
                        minimum: 0
                        x-kubernetes-int-or-string: true
                      modified:
                        description: Overrides spec.modified for this target.
                        type: string
                        enum:
                          - failure
                          - ignore
                      match:
                        description: Selects the target's clusters. Every field that is set must match. A cluster belongs to the first target that matches
                          it.
                        type: object
                        x-kubernetes-validations:
                          - rule: has(self.clusterName) || has(self.clusterGroup) || has(self.clusterSelector)
                            message: at least one of clusterName, clusterGroup and clusterSelector is required
                        properties:
                          clusterName:
                            description: The Cluster's metadata.name, or its display name in Rancher.
                            type: string
                            pattern: ^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$
                            minLength: 1
                            maxLength: 63
                          clusterGroup:
                            description: Name of a ClusterGroup that contains the Cluster, in the Cluster's namespace.
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            minLength: 1
                            maxLength: 253
                          clusterSelector:
                            description: Kubernetes label selector for the Clusters.
                            type: object
                            properties:
                              matchLabels:
                                description: Labels that the Clusters must have, with these values.
                                type: object
                                maxProperties: 20
                                x-kubernetes-validations:
                                  - rule: self.all(key, key.matches('^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                                    message: a label key may contain only letters, digits, -, _ and ., after an optional prefix/
                                additionalProperties:
                                  type: string
                                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                                  maxLength: 63
                              matchExpressions:
                                description: Label selector requirements. All must match.
                                type: array
                                maxItems: 20
                                items:
                                  type: object
                                  required:
                                    - key
                                    - operator
                                  x-kubernetes-validations:
                                    - rule: "self.operator in ['In', 'NotIn'] ? has(self.values) && self.values.size() > 0 : !has(self.values) || self.values.size() ==
                                        0"
                                      message: In and NotIn require at least one value; Exists and DoesNotExist do not accept values
                                      fieldPath: .values
                                  properties:
                                    key:
                                      description: Label key.
                                      type: string
                                      pattern: ^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                      minLength: 1
                                      maxLength: 317
                                    operator:
                                      description: In and NotIn compare the label with values. Exists and DoesNotExist check only the key. NotIn also matches if the
                                        label is absent.
                                      type: string
                                      enum:
                                        - In
                                        - NotIn
                                        - Exists
                                        - DoesNotExist
                                    values:
                                      description: Values for In and NotIn.
                                      type: array
                                      maxItems: 50
                                      items:
                                        type: string
                                        pattern: ^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$
                                        maxLength: 63
                      destinations:
                        description: Destination overrides for this target. An entry is merged field by field into the destination with the same name. A
                          new name adds a destination for this target only.
                        type: array
                        minItems: 1
                        maxItems: 20
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys:
                          - name
                        items:
                          type: object
                          required:
                            - name
                          x-kubernetes-validations:
                            - rule: "[has(self.github), has(self.gitea), has(self.gitlab), has(self.webhook), has(self.history)].filter(it, it).size() < 2"
                              message: only one of github, gitea, gitlab, webhook, history may be set; use a separate destination for each
                            - rule: "[has(self.github), has(self.gitea), has(self.gitlab), has(self.webhook), has(self.history)].filter(it, it).size() > 0 ||
                                has(self.events) || has(self.on) || has(self.__true__) || has(self.when) || has(self.unchanged) ||
                                has(self.untargeted) || has(self.order) || has(self.suspend)"
                              message: a destination requires github, gitea, gitlab, webhook, history, or a field that overrides an inherited destination
                            - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.events) || self.events.all(it, it in
                                ['GitRepoDeploying', 'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                              message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                                GitRepoWaiting
                              fieldPath: .events
                            - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.on) || self.on.all(it, it in ['GitRepoDeploying',
                                'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                              message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                                GitRepoWaiting
                              fieldPath: .on
                            - rule: "!has(self.github) && !has(self.gitea) && !has(self.gitlab) || !has(self.__true__) || self.__true__.all(it, it in
                                ['GitRepoDeploying', 'GitRepoReady', 'GitRepoFailed', 'GitRepoRolledBack', 'GitRepoWaiting'])"
                              message: a destination on a git host can report only GitRepoDeploying, GitRepoReady, GitRepoFailed, GitRepoRolledBack,
                                GitRepoWaiting
                            - rule: "[has(self.events), has(self.on), has(self.__true__)].filter(it, it).size() < 2"
                              message: events and its former name, on, are both set. Keep events
                            - rule: "!has(self.history) || !has(self.events) && !has(self.when) && !has(self.unchanged) && !has(self.order)"
                              message: a history destination receives every event in order, so it does not support events, when, unchanged, order
                          properties:
                            name:
                              description: Destination name, unique in the Notification. Streams are stored under this name.
                              type: string
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              minLength: 1
                              maxLength: 63
                            events:
                              description: "Events to send. Default for git hosts: GitRepoDeploying (except for repositoryDispatch), GitRepoReady,
                                GitRepoFailed, GitRepoRolledBack and, for comments, GitRepoWaiting. Default for webhooks: the
                                preset's events or, without a preset, GitRepoReady, GitRepoFailed, GitRepoRolledBack and
                                GitRepoDegraded."
                              type: array
                              minItems: 1
                              maxItems: 27
                              x-kubernetes-list-type: set
                              items:
                                type: string
                                enum:
                                  - GitRepoAdded
                                  - GitRepoRemoved
                                  - GitRepoDeploying
                                  - GitRepoWaiting
                                  - GitRepoReady
                                  - GitRepoFailed
                                  - GitRepoRolledBack
                                  - GitRepoDegraded
                                  - BundleDeployed
                                  - BundleFailed
                                  - BundleDrifted
                                  - ClusterOffline
                                  - ClusterOnline
                                  - GitRepoUnreadable
                                  - GitRepoReadable
                                  - GitRepoBehind
                                  - GitRepoCaughtUp
                                  - BundleRemoved
                                  - ClusterRemoved
                                  - AppDeploying
                                  - AppWaiting
                                  - AppDeployed
                                  - AppRolledBack
                                  - AppWarning
                                  - AppFailed
                                  - AppRecovered
                                  - AppRemoved
                            when:
                              description: CEL expression evaluated against the event data. If it is false, the event is treated as if it were not in `events`.
                              type: string
                              minLength: 1
                              maxLength: 1024
                            unchanged:
                              description: "skip omits GitRepos and stages that a commit does not change. New failures, recoveries and rollbacks are still sent.
                                Default: skip for deployments, otherwise report."
                              type: string
                              enum:
                                - report
                                - skip
                            untargeted:
                              description: "Event to send when Fleet uninstalls an app because a cluster's labels or groups changed: AppRemoved (removal) or
                                AppFailed (failure), which triggers a page. Default: removal."
                              type: string
                              enum:
                                - removal
                                - failure
                            order:
                              description: "latest sends only the newest state once the receiver is reachable. every sends all messages in order. Default:
                                latest."
                              type: string
                              enum:
                                - latest
                                - every
                            suspend:
                              description: "Mutes this destination. Default: false."
                              type: boolean
                            github:
                              description: Reports to the GitRepo's repository on GitHub. Set exactly one of commitStatus, checkRun, pullRequestComment,
                                deployment, repositoryDispatch.
                              type: object
                              x-kubernetes-validations:
                                - rule: "[has(self.commitStatus), has(self.checkRun), has(self.pullRequestComment), has(self.deployment),
                                    has(self.repositoryDispatch)].filter(it, it).size() == 1"
                                  message: exactly one of commitStatus, checkRun, pullRequestComment, deployment, repositoryDispatch is required
                              properties:
                                commitStatus:
                                  description: Sets a commit status on the deployed commit.
                                  type: object
                                  properties:
                                    context:
                                      description: "Name of the status. Can be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                        `fleet/<namespace>/<gitrepo>`, or `fleet/<namespace>@<branch>` for a group, followed by
                                        target.name in parentheses. SIGNALMAN_NAME, if set, is added as a prefix."
                                      type: string
                                      pattern: ^[^\\]*[^\\\s][^\\]*$
                                      minLength: 1
                                      maxLength: 255
                                    description:
                                      description: Template for the status text, truncated to 140 characters. Can also use status.state and status.description (the
                                        default text). Replaced commits keep the default text.
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 1024
                                    group:
                                      description: "repository combines the namespace's GitRepos that track the same repository and branch into one status, which
                                        succeeds when all are deployed. Default: gitRepo."
                                      type: string
                                      enum:
                                        - gitRepo
                                        - repository
                                    scope:
                                      description: "apps reports only on the apps that the commit changed. gitRepo reports on all apps in the GitRepo. Gates, groups and
                                        destinations that omit GitRepoDeploying, GitRepoReady or GitRepoFailed always cover all
                                        apps. Default: gitRepo."
                                      type: string
                                      enum:
                                        - gitRepo
                                        - apps
                                    healthyFor:
                                      description: Soak time, such as 30m or 3d. Makes the status a gate, which succeeds once the commit has been healthy on every
                                        cluster for this long. A gate's default name is `gate/<namespace>/<gitrepo>`.
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                          message: expected 1s to 720h
                                    unreadyGrace:
                                      description: "Grace period for a gate. Resources that are not ready for less than this (for example, during autoscaling) pause the
                                        soak time instead of restarting it. Does not apply to errors or crash loops. Default: 0s."
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                          message: expected 0s to 1h
                                    pullRequestHeads:
                                      description: "Also sets the final status on the head commits of the pull requests included in the rollout. Default: true."
                                      type: boolean
                                    targetUrl:
                                      description: "HTTP(S) URL that the status links to. The part after the host can be a template; inserted values are
                                        percent-encoded. Default: the board if available, otherwise the pull request or commit."
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: isURL(self) && url(self).getHostname() != ''
                                          message: must be a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL must not contain a username or password
                                checkRun:
                                  description: Creates a check run on the deployed commit, listing clusters and errors. Requires a GitHub App.
                                  type: object
                                  properties:
                                    scope:
                                      description: "apps reports only on the apps that the commit changed. gitRepo reports on all apps in the GitRepo. Gates, groups and
                                        destinations that omit GitRepoDeploying, GitRepoReady or GitRepoFailed always cover all
                                        apps. Default: gitRepo."
                                      type: string
                                      enum:
                                        - gitRepo
                                        - apps
                                    detailsUrl:
                                      description: "HTTP(S) URL of the Details link. The part after the host can be a template. Default: the check's page on GitHub."
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: isURL(self) && url(self).getHostname() != ''
                                          message: must be a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL must not contain a username or password
                                pullRequestComment:
                                  description: Posts one comment on each pull request in a rollout, and updates it as the state changes.
                                  type: object
                                  properties:
                                    body:
                                      description: "Markdown template for the comment, shared by all targets. Can use pullRequest and rows; inserted values are escaped.
                                        Default: the outcome, the errors and a status table."
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 32768
                                    announceFailures:
                                      description: "Posts one additional comment that mentions the author if the pull request's change fails or is rolled back after the
                                        first comment was posted. (Editing a comment does not notify anyone.) The additional
                                        comment is updated on recovery. Default: false."
                                      type: boolean
                                    cherryPicks:
                                      description: "Also comments on the original pull request of a commit created by git cherry-pick -x. Default: false."
                                      type: boolean
                                    previews:
                                      description: "Also comments on open pull requests from the branch that a GitRepo tracks. Default: false."
                                      type: boolean
                                    sources:
                                      description: "Application repositories on the same host whose pull requests also receive comments, such as cart: acme/cart. Set
                                        the label source.signalman.dev/cart in fleet.yaml to the full SHA that the bundle
                                        deploys."
                                      type: object
                                      maxProperties: 100
                                      additionalProperties:
                                        type: string
                                        pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                        minLength: 1
                                        maxLength: 255
                                deployment:
                                  description: Creates a GitHub deployment for each rollout and updates its status. Does not auto-merge or wait for checks.
                                  type: object
                                  properties:
                                    environment:
                                      description: "Environment name. Can be a template. Default: `fleet/<namespace>/<gitrepo>`, followed by target.name in parentheses.
                                        Deployments with the same name share one GitHub environment."
                                      type: string
                                      minLength: 1
                                      maxLength: 255
                                    environmentUrl:
                                      description: HTTP(S) URL of the View deployment link. Can be a template; inserted values are percent-encoded.
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*|([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]|\{\{[-A-Za-z0-9._
                                        ]+\}\})*\{\{[-A-Za-z0-9._
                                        ]+\}\}[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*\.[A-Za-z0-9][-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*)([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: self.matches('^https?://[^/?#]*\\{\\{') || (isURL(self) && url(self).getHostname() != '')
                                          message: must be a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL must not contain a username or password
                                    logUrl:
                                      description: HTTP(S) URL of the deployment log. The part after the host can be a template.
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: isURL(self) && url(self).getHostname() != ''
                                          message: must be a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL must not contain a username or password
                                    production:
                                      description: "Whether this is a production environment. Default: true only for the environment named production."
                                      type: boolean
                                    transient:
                                      description: "Whether the environment is temporary, such as a preview. Default: false."
                                      type: boolean
                                repositoryDispatch:
                                  description: Triggers GitHub Actions workflows in the repository. `github.event.client_payload` contains the event.
                                  type: object
                                  properties:
                                    eventType:
                                      description: "Event type to list in the workflow's `on.repository_dispatch.types`. Default: fleet."
                                      type: string
                                      pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                                      minLength: 1
                                      maxLength: 100
                                auth:
                                  description: Credentials to use instead of Signalman's GitHub App or token. Set either tokenSecretRef or appSecretRef.
                                  type: object
                                  x-kubernetes-validations:
                                    - rule: has(self.tokenSecretRef) != has(self.appSecretRef)
                                      message: exactly one of tokenSecretRef and appSecretRef is required
                                  properties:
                                    tokenSecretRef:
                                      description: A GitHub token.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                    appSecretRef:
                                      description: Secret with the appId and privateKey (PEM) of a GitHub App.
                                      type: object
                                      required:
                                        - name
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                apiUrl:
                                  description: API URL of another GitHub instance, such as https://github.example.com/api/v3 for GitHub Enterprise Server. Requires
                                    auth. Only repositories on that instance receive reports.
                                  type: string
                                  pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                                  minLength: 1
                                  maxLength: 2048
                                  x-kubernetes-validations:
                                    - rule: isURL(self) && url(self).getHostname() != ''
                                      message: must be a URL with a host
                                    - rule: "!self.matches('^https?://[^/?#]*@')"
                                      message: a URL must not contain a username or password; use auth
                                sshHost:
                                  description: Host in the GitRepos' SSH URLs, if it differs from the apiUrl host.
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  minLength: 1
                                  maxLength: 253
                                tls:
                                  description: TLS settings for apiUrl.
                                  type: object
                                  required:
                                    - caSecretRef
                                  properties:
                                    caSecretRef:
                                      description: CA certificates (PEM) to trust instead of the system certificates.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                            gitea:
                              description: Reports to the GitRepo's repository on Gitea. Set exactly one of commitStatus, pullRequestComment.
                              type: object
                              x-kubernetes-validations:
                                - rule: "[has(self.commitStatus), has(self.pullRequestComment)].filter(it, it).size() == 1"
                                  message: exactly one of commitStatus, pullRequestComment is required
                              properties:
                                commitStatus:
                                  description: Sets a commit status on the deployed commit.
                                  type: object
                                  properties:
                                    context:
                                      description: "Name of the status. Can be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                        `fleet/<namespace>/<gitrepo>`, or `fleet/<namespace>@<branch>` for a group, followed by
                                        target.name in parentheses. SIGNALMAN_NAME, if set, is added as a prefix."
                                      type: string
                                      pattern: ^[^\\]*[^\\\s][^\\]*$
                                      minLength: 1
                                      maxLength: 255
                                    description:
                                      description: Template for the status text, truncated to 140 characters. Can also use status.state and status.description (the
                                        default text). Replaced commits keep the default text.
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 1024
                                    group:
                                      description: "repository combines the namespace's GitRepos that track the same repository and branch into one status, which
                                        succeeds when all are deployed. Default: gitRepo."
                                      type: string
                                      enum:
                                        - gitRepo
                                        - repository
                                    scope:
                                      description: "apps reports only on the apps that the commit changed. gitRepo reports on all apps in the GitRepo. Gates, groups and
                                        destinations that omit GitRepoDeploying, GitRepoReady or GitRepoFailed always cover all
                                        apps. Default: gitRepo."
                                      type: string
                                      enum:
                                        - gitRepo
                                        - apps
                                    healthyFor:
                                      description: Soak time, such as 30m or 3d. Makes the status a gate, which succeeds once the commit has been healthy on every
                                        cluster for this long. A gate's default name is `gate/<namespace>/<gitrepo>`.
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                          message: expected 1s to 720h
                                    unreadyGrace:
                                      description: "Grace period for a gate. Resources that are not ready for less than this (for example, during autoscaling) pause the
                                        soak time instead of restarting it. Does not apply to errors or crash loops. Default: 0s."
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                          message: expected 0s to 1h
                                    pullRequestHeads:
                                      description: "Also sets the final status on the head commits of the pull requests included in the rollout. Default: true."
                                      type: boolean
                                    targetUrl:
                                      description: "HTTP(S) URL that the status links to. The part after the host can be a template; inserted values are
                                        percent-encoded. Default: the board if available, otherwise the pull request or commit."
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: isURL(self) && url(self).getHostname() != ''
                                          message: must be a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL must not contain a username or password
                                pullRequestComment:
                                  description: Posts one comment on each pull request in a rollout, and updates it as the state changes.
                                  type: object
                                  properties:
                                    body:
                                      description: "Markdown template for the comment, shared by all targets. Can use pullRequest and rows; inserted values are escaped.
                                        Default: the outcome, the errors and a status table."
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 32768
                                    announceFailures:
                                      description: "Posts one additional comment that mentions the author if the pull request's change fails or is rolled back after the
                                        first comment was posted. (Editing a comment does not notify anyone.) The additional
                                        comment is updated on recovery. Default: false."
                                      type: boolean
                                    cherryPicks:
                                      description: "Also comments on the original pull request of a commit created by git cherry-pick -x. Default: false."
                                      type: boolean
                                    previews:
                                      description: "Also comments on open pull requests from the branch that a GitRepo tracks. Default: false."
                                      type: boolean
                                    sources:
                                      description: "Application repositories on the same host whose pull requests also receive comments, such as cart: acme/cart. Set
                                        the label source.signalman.dev/cart in fleet.yaml to the full SHA that the bundle
                                        deploys."
                                      type: object
                                      maxProperties: 100
                                      additionalProperties:
                                        type: string
                                        pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                        minLength: 1
                                        maxLength: 255
                                auth:
                                  description: Credentials. Required.
                                  type: object
                                  required:
                                    - tokenSecretRef
                                  properties:
                                    tokenSecretRef:
                                      description: Token with the write:repository, write:issue and read:user scopes. Its user needs write access to the repository.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                apiUrl:
                                  description: URL of the Gitea instance, such as https://gitea.example.com, with or without /api/v1. Required. Only repositories on
                                    that host receive reports.
                                  type: string
                                  pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                                  minLength: 1
                                  maxLength: 2048
                                  x-kubernetes-validations:
                                    - rule: isURL(self) && url(self).getHostname() != ''
                                      message: must be a URL with a host
                                    - rule: "!self.matches('^https?://[^/?#]*@')"
                                      message: a URL must not contain a username or password; use auth
                                sshHost:
                                  description: Host in the GitRepos' SSH URLs, if it differs from the apiUrl host.
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  minLength: 1
                                  maxLength: 253
                                tls:
                                  description: TLS settings for apiUrl.
                                  type: object
                                  required:
                                    - caSecretRef
                                  properties:
                                    caSecretRef:
                                      description: CA certificates (PEM) to trust instead of the system certificates.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                            gitlab:
                              description: Reports to the GitRepo's repository on GitLab. Set exactly one of commitStatus, pullRequestComment, deployment.
                              type: object
                              x-kubernetes-validations:
                                - rule: "[has(self.commitStatus), has(self.pullRequestComment), has(self.deployment)].filter(it, it).size() == 1"
                                  message: exactly one of commitStatus, pullRequestComment, deployment is required
                              properties:
                                commitStatus:
                                  description: Sets a commit status. It appears as a job in the commit's pipeline, so a failed rollout fails that pipeline.
                                  type: object
                                  properties:
                                    context:
                                      description: "Name of the status. Can be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                        `fleet/<namespace>/<gitrepo>`, or `fleet/<namespace>@<branch>` for a group, followed by
                                        target.name in parentheses. SIGNALMAN_NAME, if set, is added as a prefix."
                                      type: string
                                      pattern: ^[^\\]*[^\\\s][^\\]*$
                                      minLength: 1
                                      maxLength: 255
                                    description:
                                      description: Template for the status text, truncated to 140 characters. Can also use status.state and status.description (the
                                        default text). Replaced commits keep the default text.
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 1024
                                    group:
                                      description: "repository combines the namespace's GitRepos that track the same repository and branch into one status, which
                                        succeeds when all are deployed. Default: gitRepo."
                                      type: string
                                      enum:
                                        - gitRepo
                                        - repository
                                    scope:
                                      description: "apps reports only on the apps that the commit changed. gitRepo reports on all apps in the GitRepo. Gates, groups and
                                        destinations that omit GitRepoDeploying, GitRepoReady or GitRepoFailed always cover all
                                        apps. Default: gitRepo."
                                      type: string
                                      enum:
                                        - gitRepo
                                        - apps
                                    healthyFor:
                                      description: Soak time, such as 30m or 3d. Makes the status a gate, which succeeds once the commit has been healthy on every
                                        cluster for this long. A gate's default name is `gate/<namespace>/<gitrepo>`.
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('1s') && it <= duration('720h'))"
                                          message: expected 1s to 720h
                                    unreadyGrace:
                                      description: "Grace period for a gate. Resources that are not ready for less than this (for example, during autoscaling) pause the
                                        soak time instead of restarting it. Does not apply to errors or crash loops. Default: 0s."
                                      type: string
                                      pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                      minLength: 1
                                      maxLength: 20
                                      x-kubernetes-validations:
                                        - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                            duration(self)].all(it, it >= duration('0s') && it <= duration('1h'))"
                                          message: expected 0s to 1h
                                    targetUrl:
                                      description: "HTTP(S) URL that the status links to. The part after the host can be a template; inserted values are
                                        percent-encoded. Default: the board if available, otherwise the pull request or commit."
                                      type: string
                                      pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                      minLength: 1
                                      maxLength: 2048
                                      x-kubernetes-validations:
                                        - rule: isURL(self) && url(self).getHostname() != ''
                                          message: must be a URL with a host
                                        - rule: "!self.matches('^https?://[^/?#]*@')"
                                          message: a URL must not contain a username or password
                                pullRequestComment:
                                  description: Posts one comment on each pull request in a rollout, and updates it as the state changes.
                                  type: object
                                  properties:
                                    body:
                                      description: "Markdown template for the comment, shared by all targets. Can use pullRequest and rows; inserted values are escaped.
                                        Default: the outcome, the errors and a status table."
                                      type: string
                                      pattern: \S
                                      minLength: 1
                                      maxLength: 32768
                                    announceFailures:
                                      description: "Posts one additional comment that mentions the author if the pull request's change fails or is rolled back after the
                                        first comment was posted. (Editing a comment does not notify anyone.) The additional
                                        comment is updated on recovery. Default: false."
                                      type: boolean
                                    cherryPicks:
                                      description: "Also comments on the original pull request of a commit created by git cherry-pick -x. Default: false."
                                      type: boolean
                                    previews:
                                      description: "Also comments on open pull requests from the branch that a GitRepo tracks. Default: false."
                                      type: boolean
                                    sources:
                                      description: "Application repositories on the same host whose pull requests also receive comments, such as cart: acme/cart. Set
                                        the label source.signalman.dev/cart in fleet.yaml to the full SHA that the bundle
                                        deploys."
                                      type: object
                                      maxProperties: 100
                                      additionalProperties:
                                        type: string
                                        pattern: ^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)+$
                                        minLength: 1
                                        maxLength: 255
                                deployment:
                                  description: Creates a deployment for each rollout, with one environment per GitRepo and stage. Does not affect pipelines.
                                  type: object
                                  properties:
                                    environment:
                                      description: "Environment name. Can be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default:
                                        `<namespace>.<gitrepo>`, followed by a dot and target.name. SIGNALMAN_NAME, if set, is
                                        added as a prefix."
                                      type: string
                                      pattern: ^([-A-Za-z0-9_./ ]|\{\{[^{}]*\}\})+$
                                      minLength: 1
                                      maxLength: 255
                                auth:
                                  description: Credentials. Required.
                                  type: object
                                  required:
                                    - tokenSecretRef
                                  properties:
                                    tokenSecretRef:
                                      description: Token with the api scope. On a protected branch, its role must be allowed to merge or push (usually Maintainer).
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                apiUrl:
                                  description: URL of the GitLab instance, such as https://gitlab.com, with or without /api/v4. Required. Only repositories on that
                                    host receive reports.
                                  type: string
                                  pattern: ^https?://[-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]+(/[-A-Za-z0-9._~/]*)?$
                                  minLength: 1
                                  maxLength: 2048
                                  x-kubernetes-validations:
                                    - rule: isURL(self) && url(self).getHostname() != ''
                                      message: must be a URL with a host
                                    - rule: "!self.matches('^https?://[^/?#]*@')"
                                      message: a URL must not contain a username or password; use auth
                                sshHost:
                                  description: Host in the GitRepos' SSH URLs, if it differs from the apiUrl host.
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  minLength: 1
                                  maxLength: 253
                                tls:
                                  description: TLS settings for apiUrl.
                                  type: object
                                  required:
                                    - caSecretRef
                                  properties:
                                    caSecretRef:
                                      description: CA certificates (PEM) to trust instead of the system certificates.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                            webhook:
                              description: Sends an HTTP request to any receiver.
                              type: object
                              x-kubernetes-validations:
                                - rule: "!has(self.body) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                                  message: GET and HEAD requests have no body
                                  fieldPath: .body
                                - rule: "!has(self.url) || !has(self.urlSecretRef)"
                                  message: url and urlSecretRef are both set
                                  fieldPath: .urlSecretRef
                                - rule: "!has(self.url) || !has(self.tls) || !self.url.startsWith('http://')"
                                  message: tls cannot be used with an http:// URL
                                  fieldPath: .tls
                                - rule: "!has(self.auth) || !has(self.auth.header) || !has(self.headers) || self.headers.all(it, it.lowerAscii() !=
                                    self.auth.header.name.lowerAscii())"
                                  message: auth.header also sets this header
                                  fieldPath: .headers
                                - rule: "!has(self.auth) || !has(self.auth.body) || !((has(self.method) && self.method in ['GET', 'HEAD']) || (has(self.contentType)
                                    && self.contentType.startsWith('text/plain')))"
                                  message: auth.body requires a JSON or form body
                                  fieldPath: .auth.body
                                - rule: "!has(self.format) || self.format == 'template' || !has(self.body)"
                                  message: "body is used only with format: template"
                                  fieldPath: .body
                                - rule: "!has(self.format) || self.format == 'template' || !has(self.contentType)"
                                  message: "contentType is used only with format: template"
                                  fieldPath: .contentType
                                - rule: has(self.remember) == has(self.followUp)
                                  message: remember and followUp must be set together
                                  fieldPath: .remember
                                - rule: "!has(self.remember) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                                  message: GET and HEAD requests cannot have follow-ups
                                  fieldPath: .remember
                                - rule: "!has(self.perCommit) || !self.perCommit || (!has(self.followUp) && (!has(self.format) || self.format == 'template'))"
                                  message: "perCommit requires format: template and cannot be used with followUp"
                                  fieldPath: .perCommit
                              properties:
                                preset:
                                  description: Provides the body, events and other settings for a service. `when` is combined with the preset's filter; other fields
                                    override the preset.
                                  type: string
                                  enum:
                                    - slack
                                    - slack-api
                                    - slack-one-message
                                    - teams
                                    - mattermost
                                    - mattermost-one-message
                                    - discord
                                    - discord-one-message
                                    - issue
                                    - pagerduty
                                channel:
                                  description: Channel that the preset's bot posts to. Can be a template. Available in other templates as `channel`.
                                  type: string
                                  minLength: 1
                                  maxLength: 256
                                url:
                                  description: HTTP(S) URL of the receiver. The part after the host can be a template; inserted values are percent-encoded.
                                  type: string
                                  pattern: ^https?://([-A-Za-z0-9._~:@!$&'()*+,;=%\[\]]*([/?#]([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})*)?)$
                                  minLength: 1
                                  maxLength: 2048
                                  x-kubernetes-validations:
                                    - rule: isURL(self) && url(self).getHostname() != ''
                                      message: must be a URL with a host
                                    - rule: "!self.matches('^https?://[^/?#]*@')"
                                      message: a URL must not contain a username or password; use auth
                                urlSecretRef:
                                  description: Receiver URL from a Secret, instead of url. Cannot be a template.
                                  type: object
                                  required:
                                    - name
                                    - key
                                  properties:
                                    name:
                                      description: Name of the Secret.
                                      type: string
                                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                      minLength: 1
                                      maxLength: 253
                                    key:
                                      description: Key in the Secret.
                                      type: string
                                      pattern: ^[-._a-zA-Z0-9]+$
                                      minLength: 1
                                      maxLength: 253
                                query:
                                  description: 'Query parameters to set in the URL (including a URL from a Secret), such as wait: "true". Other parameters are
                                    preserved. Templates are not supported.'
                                  type: object
                                  maxProperties: 10
                                  additionalProperties:
                                    type: string
                                    pattern: ^[A-Za-z0-9_.~-]+$
                                    minLength: 1
                                    maxLength: 100
                                method:
                                  description: "HTTP method. GET and HEAD requests have no body. Default: POST."
                                  type: string
                                  enum:
                                    - POST
                                    - PUT
                                    - PATCH
                                    - DELETE
                                    - GET
                                    - HEAD
                                    - OPTIONS
                                headers:
                                  description: Additional request headers. Values can be templates. For secrets, use auth.
                                  type: object
                                  maxProperties: 20
                                  x-kubernetes-validations:
                                    - rule: self.all(name, name.size() <= 100 && name.matches(r"^[-A-Za-z0-9!#$%&'*+.^_`|~]+$"))
                                      message: a header name may contain only letters, digits and -
                                    - rule: self.all(name,
                                        !name.matches('(?i)^(webhook-|signalman-|(connection|content-encoding|content-length|expect|host|http2-settings|keep-alive|proxy-authenticate|proxy-authorization|proxy-connection|te|trailer|transfer-encoding|upgrade|content-type|authorization|cookie)$)'))
                                      message: this header is set by Signalman or its HTTP client; use contentType and auth
                                  additionalProperties:
                                    type: string
                                    pattern: ^([!-~]([ -~]*[!-~])?)?$
                                    maxLength: 256
                                format:
                                  description: "event sends the event as JSON. cloudevents sends it as a structured CloudEvent 1.0. template sends the rendered
                                    body. Default: event."
                                  type: string
                                  enum:
                                    - event
                                    - cloudevents
                                    - template
                                contentType:
                                  description: "Content type for format: template. Inserted values are escaped accordingly, and JSON is validated before sending.
                                    text/plain is always sent with charset=utf-8. Default: application/json."
                                  type: string
                                  enum:
                                    - application/json
                                    - application/x-www-form-urlencoded
                                    - text/plain
                                    - text/plain; charset=utf-8
                                body:
                                  description: "Request body for format: template. A Handlebars template rendered with the event data."
                                  type: string
                                  minLength: 1
                                  maxLength: 32768
                                auth:
                                  description: Request authentication. Set exactly one of bearer, basic, header or body.
                                  type: object
                                  x-kubernetes-validations:
                                    - rule: "[has(self.bearer), has(self.basic), has(self.header), has(self.body)].filter(it, it).size() == 1"
                                      message: exactly one of bearer, basic, header and body is required
                                  properties:
                                    bearer:
                                      description: Bearer authentication with a token from a Secret.
                                      type: object
                                      required:
                                        - secretRef
                                      properties:
                                        secretRef:
                                          description: The token.
                                          type: object
                                          required:
                                            - name
                                            - key
                                          properties:
                                            name:
                                              description: Name of the Secret.
                                              type: string
                                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                              minLength: 1
                                              maxLength: 253
                                            key:
                                              description: Key in the Secret.
                                              type: string
                                              pattern: ^[-._a-zA-Z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                                    basic:
                                      description: Basic authentication with a username and password from a Secret.
                                      type: object
                                      required:
                                        - usernameSecretRef
                                        - passwordSecretRef
                                      properties:
                                        usernameSecretRef:
                                          description: The username.
                                          type: object
                                          required:
                                            - name
                                            - key
                                          properties:
                                            name:
                                              description: Name of the Secret.
                                              type: string
                                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                              minLength: 1
                                              maxLength: 253
                                            key:
                                              description: Key in the Secret.
                                              type: string
                                              pattern: ^[-._a-zA-Z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                                        passwordSecretRef:
                                          description: The password.
                                          type: object
                                          required:
                                            - name
                                            - key
                                          properties:
                                            name:
                                              description: Name of the Secret.
                                              type: string
                                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                              minLength: 1
                                              maxLength: 253
                                            key:
                                              description: Key in the Secret.
                                              type: string
                                              pattern: ^[-._a-zA-Z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                                    header:
                                      description: A header whose value comes from a Secret.
                                      type: object
                                      required:
                                        - name
                                        - secretRef
                                      properties:
                                        name:
                                          description: Header name, such as X-Api-Key, or Authorization for a custom scheme.
                                          type: string
                                          pattern: ^[-A-Za-z0-9!#$%&'*+.^_`|~]+$
                                          minLength: 1
                                          maxLength: 100
                                          x-kubernetes-validations:
                                            - rule: "!self.matches('(?i)^(webhook-|signalman-|(connection|content-encoding|content-length|expect|host|http2-settings|keep-alive\
                                                |proxy-authenticate|proxy-authorization|proxy-connection|te|trailer|transfer-enco\
                                                ding|upgrade|content-type)$)')"
                                              message: this header is set by Signalman or its HTTP client
                                        secretRef:
                                          description: The full header value.
                                          type: object
                                          required:
                                            - name
                                            - key
                                          properties:
                                            name:
                                              description: Name of the Secret.
                                              type: string
                                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                              minLength: 1
                                              maxLength: 253
                                            key:
                                              description: Key in the Secret.
                                              type: string
                                              pattern: ^[-._a-zA-Z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                                    body:
                                      description: A top-level field added to a JSON or form body, with its value from a Secret.
                                      type: object
                                      required:
                                        - secretRef
                                      properties:
                                        field:
                                          description: Field name, such as routing_key. Omit the field from the template. Required unless the preset provides it.
                                          type: string
                                          pattern: ^[-_a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 64
                                        secretRef:
                                          description: The field value.
                                          type: object
                                          required:
                                            - name
                                            - key
                                          properties:
                                            name:
                                              description: Name of the Secret.
                                              type: string
                                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                              minLength: 1
                                              maxLength: 253
                                            key:
                                              description: Key in the Secret.
                                              type: string
                                              pattern: ^[-._a-zA-Z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                                signing:
                                  description: Signs requests according to Standard Webhooks 1.0, in the webhook-signature header.
                                  type: object
                                  required:
                                    - secretRef
                                  properties:
                                    secretRef:
                                      description: "Signing secret: whsec_ followed by 24 to 64 random bytes in base64."
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                    previousSecretRef:
                                      description: Previous secret, for rotation. Requests are signed with both secrets.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                tls:
                                  description: TLS settings for the receiver.
                                  type: object
                                  x-kubernetes-validations:
                                    - rule: has(self.caSecretRef) || has(self.clientCertSecretRef)
                                      message: caSecretRef or clientCertSecretRef is required
                                  properties:
                                    caSecretRef:
                                      description: CA certificates (PEM) to trust instead of the system certificates.
                                      type: object
                                      required:
                                        - name
                                        - key
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          description: Key in the Secret.
                                          type: string
                                          pattern: ^[-._a-zA-Z0-9]+$
                                          minLength: 1
                                          maxLength: 253
                                    clientCertSecretRef:
                                      description: A kubernetes.io/tls Secret with the client certificate (tls.crt) and key (tls.key).
                                      type: object
                                      required:
                                        - name
                                      properties:
                                        name:
                                          description: Name of the Secret.
                                          type: string
                                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                          minLength: 1
                                          maxLength: 253
                                deliveredWhen:
                                  description: CEL expression evaluated against `answer`, the response body (parsed as JSON if possible). If set, delivery succeeds
                                    only when the status is 2xx and the expression is true.
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                                remember:
                                  description: Named values to save from the response to the first request. Each is a CEL expression on `answer` that returns a
                                    string or integer. Available in followUp as remembered.NAME.
                                  type: object
                                  maxProperties: 5
                                  x-kubernetes-validations:
                                    - rule: size(self) > 0 && self.all(name, name.size() <= 32 && name.matches('^[a-z][a-zA-Z0-9]*$'))
                                      message: at least one value is required; names must be alphanumeric and start with a lowercase letter
                                  additionalProperties:
                                    type: string
                                    minLength: 1
                                    maxLength: 1024
                                followUp:
                                  description: Requests for later messages, for example to edit or reply to the first message. Requires remember.
                                  type: object
                                  required:
                                    - requests
                                  properties:
                                    per:
                                      description: "With commit, later messages about the same commit are sent as follow-ups. With failure, only a failure sends the
                                        first request, and later messages are sent as follow-ups until the failure is resolved.
                                        Default: commit."
                                      type: string
                                      enum:
                                        - commit
                                        - failure
                                    lostWhen:
                                      description: "CEL expression evaluated against `status` and `answer` when a follow-up is rejected. If it is true, the first
                                        request is resent. Default: status in [301, 404, 410]."
                                      type: string
                                      minLength: 1
                                      maxLength: 1024
                                    requests:
                                      description: Requests sent in order to the webhook's host, with its headers and credentials. If one fails, all are retried.
                                      type: array
                                      minItems: 1
                                      maxItems: 3
                                      items:
                                        type: object
                                        x-kubernetes-validations:
                                          - rule: "!has(self.body) || !has(self.method) || !(self.method in ['GET', 'HEAD'])"
                                            message: GET and HEAD requests have no body
                                            fieldPath: .body
                                        properties:
                                          when:
                                            description: CEL expression evaluated against the event data. If set, the request is sent only when it is true.
                                            type: string
                                            minLength: 1
                                            maxLength: 1024
                                          method:
                                            description: "HTTP method. Default: the webhook's method."
                                            type: string
                                            enum:
                                              - POST
                                              - PUT
                                              - PATCH
                                              - DELETE
                                              - GET
                                              - HEAD
                                              - OPTIONS
                                          path:
                                            description: "Path template. With a leading /, it replaces the path and query of the webhook URL; otherwise it is appended to the
                                              path. Default: the webhook URL."
                                            type: string
                                            pattern: ^([-A-Za-z0-9._~:/?#@!$&'()*+,;=%\[\]]|\{\{[^{}]*\}\})+$
                                            minLength: 1
                                            maxLength: 2048
                                            x-kubernetes-validations:
                                              - rule: "!self.matches('^([a-zA-Z]+:)?//')"
                                                message: a follow-up is sent to the webhook's host; specify only the path
                                          body:
                                            description: "Body template, in the webhook's contentType. Default: the webhook's body, rendered for this message."
                                            type: string
                                            minLength: 1
                                            maxLength: 32768
                                mentions:
                                  description: "Maps git host usernames (case-insensitive) to chat user IDs, such as ada: U0123456789. Matching authors of pull
                                    requests and pushed commits are available in templates as mentions."
                                  type: object
                                  maxProperties: 500
                                  additionalProperties:
                                    type: string
                                    pattern: ^[A-Za-z0-9][A-Za-z0-9_.@+-]*$
                                    minLength: 1
                                    maxLength: 128
                                mentionGroup:
                                  description: "Group to mention on failures, such as the on-call team: a Slack user group ID, Discord role ID or Mattermost group
                                    name. Available in templates as mentionGroup."
                                  type: string
                                  pattern: ^[A-Za-z0-9][A-Za-z0-9_.@+-]*$
                                  minLength: 1
                                  maxLength: 128
                                perCommit:
                                  description: "Sends one request per commit whose status changes, including replaced and rolled-back commits. Templates receive
                                    that commit as `commit`; body can also use status.state and status.description. Default:
                                    false."
                                  type: boolean
                                timeout:
                                  description: "Request timeout. Default: 10s."
                                  type: string
                                  pattern: ^([0-9]{1,4}d)?([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,9}s)?([0-9]{1,9}ms)?$
                                  minLength: 1
                                  maxLength: 20
                                  x-kubernetes-validations:
                                    - rule: "[self.contains('d') ? duration(self.replace('d', 'h')) + (timestamp(int(self.split('d')[0]) * 82800) - timestamp(0)) :
                                        duration(self)].all(it, it >= duration('1s') && it <= duration('30s'))"
                                      message: expected 1s to 30s
                            history:
                              description: Records the current deployment and recent rollouts of each GitRepo and stage in a RolloutHistory. Has no fields.
                                Cannot be combined with events, when, unchanged or order.
                              type: object
                            "on":
                              description: Former name of events. Use events instead.
                              type: array
                              minItems: 1
                              maxItems: 27
                              x-kubernetes-list-type: set
                              items:
                                type: string
                                enum:
                                  - GitRepoAdded
                                  - GitRepoRemoved
                                  - GitRepoDeploying
                                  - GitRepoWaiting
                                  - GitRepoReady
                                  - GitRepoFailed
                                  - GitRepoRolledBack
                                  - GitRepoDegraded
                                  - BundleDeployed
                                  - BundleFailed
                                  - BundleDrifted
                                  - ClusterOffline
                                  - ClusterOnline
                                  - GitRepoUnreadable
                                  - GitRepoReadable
                                  - GitRepoBehind
                                  - GitRepoCaughtUp
                                  - BundleRemoved
                                  - ClusterRemoved
                                  - AppDeploying
                                  - AppWaiting
                                  - AppDeployed
                                  - AppRolledBack
                                  - AppWarning
                                  - AppFailed
                                  - AppRecovered
                                  - AppRemoved
                            "true":
                              description: Former name of events. Use events instead.
                              type: array
                              minItems: 1
                              maxItems: 27
                              x-kubernetes-list-type: set
                              items:
                                type: string
                                enum:
                                  - GitRepoAdded
                                  - GitRepoRemoved
                                  - GitRepoDeploying
                                  - GitRepoWaiting
                                  - GitRepoReady
                                  - GitRepoFailed
                                  - GitRepoRolledBack
                                  - GitRepoDegraded
                                  - BundleDeployed
                                  - BundleFailed
                                  - BundleDrifted
                                  - ClusterOffline
                                  - ClusterOnline
                                  - GitRepoUnreadable
                                  - GitRepoReadable
                                  - GitRepoBehind
                                  - GitRepoCaughtUp
                                  - BundleRemoved
                                  - ClusterRemoved
                                  - AppDeploying
                                  - AppWaiting
                                  - AppDeployed
                                  - AppRolledBack
                                  - AppWarning
                                  - AppFailed
                                  - AppRecovered
                                  - AppRemoved
            status:
              description: Written by Signalman.
              type: object
              properties:
                observedGeneration:
                  description: Spec generation that this status describes.
                  type: integer
                  minimum: -9007199254740991
                  maximum: 9007199254740991
                conditions:
                  description: The Ready and Delivering conditions.
                  type: array
                  maxItems: 100
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - type
                  items:
                    type: object
                    required:
                      - type
                      - status
                      - reason
                      - message
                      - lastTransitionTime
                    properties:
                      type:
                        description: "Ready: the Notification is valid. Delivering: its messages are being delivered."
                        type: string
                        maxLength: 316
                      status:
                        description: Status of the condition.
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                      reason:
                        description: Valid, or the reason code of the first problem (docs/reference/troubleshooting.md).
                        type: string
                        maxLength: 1024
                      message:
                        description: Human-readable details, including the fix.
                        type: string
                        maxLength: 32768
                      lastTransitionTime:
                        description: Time of the last status change.
                        type: string
                        format: date-time
                      observedGeneration:
                        description: Spec generation that this condition describes.
                        type: integer
                        minimum: -9007199254740991
                        maximum: 9007199254740991
                streams:
                  description: Stream counts.
                  type: object
                  required:
                    - total
                    - pending
                    - failing
                  properties:
                    total:
                      description: "Total streams: one per destination, target and GitRepo."
                      type: integer
                      minimum: 0
                      maximum: 9007199254740991
                    pending:
                      description: Streams with pending messages.
                      type: integer
                      minimum: 0
                      maximum: 9007199254740991
                    failing:
                      description: Streams whose delivery is failing.
                      type: integer
                      minimum: 0
                      maximum: 9007199254740991
                lastSentTime:
                  description: Time of the last delivery (RFC 3339), if any.
                  type: string
                lastError:
                  description: Error of one failing stream, or "".
                  type: string
                  maxLength: 32768
                lastValid:
                  description: The last valid spec. It stays in effect while the current spec is invalid.
                  type: object
                  required:
                    - uid
                    - generation
                    - spec
                  properties:
                    uid:
                      description: UID of the object.
                      type: string
                    generation:
                      description: Generation of the spec.
                      type: integer
                      minimum: -9007199254740991
                      maximum: 9007199254740991
                    spec:
                      description: The spec as JSON; "" if it is larger than 256 KiB.
                      type: string
                shards:
                  description: Status of each shard, by name ("" for the default shard), if GitRepos are sharded. The other fields cover all shards.
                  type: object
                  additionalProperties:
                    type: object
                    required:
                      - streams
                      - lastSentTime
                      - lastError
                      - reason
                      - message
                    properties:
                      streams:
                        description: The shard's stream counts.
                        type: object
                        required:
                          - total
                          - pending
                          - failing
                        properties:
                          total:
                            description: "Total streams: one per destination, target and GitRepo."
                            type: integer
                            minimum: 0
                            maximum: 9007199254740991
                          pending:
                            description: Streams with pending messages.
                            type: integer
                            minimum: 0
                            maximum: 9007199254740991
                          failing:
                            description: Streams whose delivery is failing.
                            type: integer
                            minimum: 0
                            maximum: 9007199254740991
                      lastSentTime:
                        description: Time of the shard's last delivery (RFC 3339); "" if there was none.
                        type: string
                      lastError:
                        description: Error of one failing stream, or "".
                        type: string
                        maxLength: 32768
                      reason:
                        description: Reason code of the delivery failure; "" if all messages are delivered.
                        type: string
                        maxLength: 1024
                      message:
                        description: Human-readable details of the delivery failure.
                        type: string
                        maxLength: 32768
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
        - name: Delivering
          type: string
          jsonPath: .status.conditions[?(@.type=="Delivering")].status
        - name: Cause
          type: string
          jsonPath: .status.conditions[?(@.type=="Delivering")].reason
        - name: Streams
          type: integer
          jsonPath: .status.streams.total
        - name: Pending
          type: integer
          jsonPath: .status.streams.pending
        - name: Failing
          type: integer
          jsonPath: .status.streams.failing
          priority: 1
        - name: Last sent
          type: date
          jsonPath: .status.lastSentTime
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
