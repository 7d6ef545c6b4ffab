// Command v1 is the outbox with watermill-sql v1.
package main

import (
	"database/sql"

	pubsub "github.com/ThreeDotsLabs/watermill-sql/pkg/sql"
	"github.com/ThreeDotsLabs/watermill/message"

	"distsim/adapters/published/libraries/watermill"
)

func main() {
	schema := pubsub.DefaultPostgreSQLSchema{}
	watermill.Run(watermill.Constructors{
		Subscriber: func(db *sql.DB) (message.Subscriber, error) {
			config := pubsub.SubscriberConfig{SchemaAdapter: schema, OffsetsAdapter: pubsub.DefaultPostgreSQLOffsetsAdapter{}, InitializeSchema: true}
			return pubsub.NewSubscriber(db, config, nil)
		},
		Publisher: func(tx *sql.Tx) (message.Publisher, error) {
			return pubsub.NewPublisher(tx, pubsub.PublisherConfig{SchemaAdapter: schema}, nil)
		},
	})
}
