# Made by `npm run generate` from the schemas that the program uses. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: deliveries.signalman.dev
  annotations:
    helm.sh/resource-policy: keep
spec:
  group: signalman.dev
  names:
    kind: Delivery
    listKind: DeliveryList
    plural: deliveries
    singular: delivery
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          description: "What Signalman remembers of the streams of one destination: the only place where state lives. Written by Signalman
            alone."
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
              description: "Where streams are. Deleting a Delivery resets them: what was reported before is not reported again."
              type: object
              required:
                - notification
                - destination
                - shard
                - part
                - pending
                - failing
                - streamCount
                - lastSentTime
                - lastError
                - streams
              properties:
                notification:
                  description: Whose destination it is.
                  type: object
                  required:
                    - kind
                    - namespace
                    - name
                  properties:
                    kind:
                      type: string
                      enum:
                        - Notification
                        - ClusterNotification
                    namespace:
                      description: '"" for a ClusterNotification.'
                      type: string
                      maxLength: 253
                    name:
                      description: metadata.name.
                      type: string
                      maxLength: 253
                destination:
                  description: spec.destinations[].name of the Notification.
                  type: string
                  maxLength: 253
                shard:
                  description: The shard that writes it; "" for the GitRepos without the label fleet.cattle.io/shard-ref.
                  type: string
                  maxLength: 253
                part:
                  description: One part of at most 64 KiB; where it is full, another one follows.
                  type: integer
                  minimum: 0
                  maximum: 9007199254740991
                pending:
                  description: Streams with something still to be sent.
                  type: integer
                  minimum: 0
                  maximum: 9007199254740991
                failing:
                  description: Streams that have something to say and cannot.
                  type: integer
                  minimum: 0
                  maximum: 9007199254740991
                abandoned:
                  description: "Messages of these streams that were given up: tried for 72 h, or fallen off a full queue."
                  type: integer
                  minimum: 0
                  maximum: 9007199254740991
                streamCount:
                  description: Streams in this part.
                  type: integer
                  minimum: 0
                  maximum: 9007199254740991
                lastSentTime:
                  description: When something was sent last, ISO 8601; "" where nothing was.
                  type: string
                  maxLength: 40
                lastError:
                  description: Why one of the streams fails; "" where none does.
                  type: string
                  maxLength: 32768
                streams:
                  description: "One JSON text for each stream: what its receiver is known to have seen, what it may have seen, and what is still to
                    be sent."
                  type: array
                  maxItems: 1000
                  items:
                    type: string
                    maxLength: 262144
      additionalPrinterColumns:
        - name: Notification
          type: string
          jsonPath: .spec.notification.name
        - name: Destination
          type: string
          jsonPath: .spec.destination
        - name: Streams
          type: integer
          jsonPath: .spec.streamCount
        - name: Pending
          type: integer
          jsonPath: .spec.pending
        - name: Failing
          type: integer
          jsonPath: .spec.failing
        - name: Abandoned
          type: integer
          jsonPath: .spec.abandoned
        - name: Last sent
          type: string
          jsonPath: .spec.lastSentTime
        - name: Last error
          type: string
          jsonPath: .spec.lastError
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
