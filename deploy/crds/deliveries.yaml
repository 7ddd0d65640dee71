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
          description: The stored state of one destination's streams. Signalman stores state nowhere else. Only Signalman writes it.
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
              description: Identifies the streams stored here. Deleting a Delivery resets them; earlier events are not reported again.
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
                  description: The Notification that defines the destination.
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
                      description: Namespace of the Notification; "" for a ClusterNotification.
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
                  description: The shard that writes this Delivery; "" for the GitRepos without the label fleet.cattle.io/shard-ref.
                  type: string
                  maxLength: 253
                part:
                  description: Index of this part. A part holds at most 80 KiB; additional streams are stored in another part.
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
                abandoned:
                  description: Number of messages that were abandoned after 72 hours of retries, or dropped from a full queue.
                  type: integer
                  minimum: 0
                  maximum: 9007199254740991
                streamCount:
                  description: Streams in this part.
                  type: integer
                  minimum: 0
                  maximum: 9007199254740991
                lastSentTime:
                  description: Time of the last delivery (ISO 8601); "" if there was none.
                  type: string
                  maxLength: 40
                lastError:
                  description: Error of one failing stream, or "".
                  type: string
                  maxLength: 32768
                streams:
                  description: One JSON string per stream, with its confirmed, unconfirmed and pending messages.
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
