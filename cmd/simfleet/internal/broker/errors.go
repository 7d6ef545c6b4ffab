package broker

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Error codes of the JetStream API, from server/errors.json of nats-server.
const (
	codeAccountFull       = 10002
	codeNoPeers           = 10005
	codeConsumerNameInUse = 10013
	codeNoResources       = 10023
	codeMaxConsumers      = 10026
	codeMaxStreams        = 10027
	codeNoJetStream       = 10039 // for the account
	codeNoStorage         = 10047
	codeMessageTooLarge   = 10054
	codeStreamNameInUse   = 10058
	codeSubjectsOverlap   = 10065
	codeWrongLastSequence = 10071
	codeNotClustered      = 10074
	codeStoreFailed       = 10077
	codeNoTier            = 10120
	codeMaxAckPending     = 10121
	codeConsumerExists    = 10148
	codeInactiveThreshold = 10153
)

// apiError is JetStream's answer in an error, or the zero value. The object store uses the older API's type.
func apiError(err error) jetstream.APIError {
	if api, ok := errors.AsType[*jetstream.APIError](err); ok {
		return *api
	}
	if api, ok := errors.AsType[*nats.APIError](err); ok {
		return jetstream.APIError{Code: api.Code, ErrorCode: jetstream.ErrorCode(api.ErrorCode), Description: api.Description}
	}
	return jetstream.APIError{}
}

// isFull knows the limits of a server, an account and a stream. A server whose disk is full before
// them mostly stops answering instead.
func isFull(err error) bool {
	switch api := apiError(err); api.ErrorCode {
	case codeStoreFailed:
		return strings.Contains(api.Description, "no space") || strings.Contains(api.Description, "maximum")
	case codeNoPeers:
		return strings.Contains(api.Description, "insufficient storage")
	default:
		return api.ErrorCode == codeAccountFull || api.ErrorCode == codeNoResources || api.ErrorCode == codeNoStorage
	}
}

// full names the limit that was reached, where the answer tells.
func full(err error) error {
	api, setting := apiError(err), ""
	switch {
	case api.ErrorCode == codeAccountFull:
		setting = " (the account's max_file)"
	case api.ErrorCode == codeNoResources:
		setting = " (max_file_store)"
	case strings.Contains(api.Description, "maximum bytes"):
		setting = fmt.Sprintf(" (max_bytes of the streams %s, %s and %s)", ledgerStream, objectStream, workStream)
	}
	return fmt.Errorf("%w: %s; give it more%s, or delete old hunts with 'simfleet forget'", ErrFull, api.Description, setting)
}

// remedies are for answers that repeating cannot change.
var remedies = map[jetstream.ErrorCode]string{
	codeMaxStreams:      "simfleet needs 3 streams, so raise the account's max_streams or delete other streams",
	codeMaxConsumers:    "simfleet needs one for each build, so raise max_consumers or delete those of old builds from stream " + workStream,
	codeNoJetStream:     "enable JetStream for the account, or log in to another",
	codeNoTier:          "give the account JetStream limits for 1 or 3 replicas",
	codeSubjectsOverlap: "change the stream that has simfleet's subjects, or use another account",
	codeMessageTooLarge: "raise max_msg_size of simfleet's streams to 256 KiB",
}

// raceCodes mean that another process has just done the same, which the next attempt finds.
var raceCodes = []jetstream.ErrorCode{codeStreamNameInUse, codeConsumerNameInUse, codeConsumerExists, codeWrongLastSequence,
	jetstream.JSErrCodeStreamWrongLastSequenceConstant}

// damaged is stored data that cannot be read, however often it is asked for.
type damaged struct{ error }

// permanent explains an error that waiting will not cure. It is nil for all others.
func permanent(err error) error {
	api := apiError(err)
	remedy, known := remedies[api.ErrorCode]
	switch {
	case errors.Is(err, nats.ErrMaxPayload):
		return fmt.Errorf("%w; raise the server's max_payload", err)
	case errors.Is(err, jetstream.ErrInvalidKey), errors.Is(err, jetstream.ErrBadObjectMeta), errors.As(err, new(damaged)):
		return err
	case errors.Is(err, jetstream.ErrBadBucket):
		return fmt.Errorf("%w; rename or delete the stream, or use another account", err)
	case !known && (api.Code != 400 || api.ErrorCode == codeNoPeers || slices.Contains(raceCodes, api.ErrorCode)):
		return nil
	case !known:
		remedy = "check the settings of the account and of simfleet's streams"
	}
	return fmt.Errorf("the server refuses: %s (error %d); %s", api.Description, api.ErrorCode, remedy)
}

// lasting explains an error that might have passed, and has not.
func (b *Broker) lasting(err error) error {
	remedy := "see the server's log; if its disk is full, make room and restart it"
	switch code := apiError(err).ErrorCode; {
	case !b.conn.IsConnected():
		return fmt.Errorf("no server could be reached for %v; start one, or check the network", patience)
	case code == codeNoPeers:
		remedy = fmt.Sprintf("a cluster needs %d running servers with JetStream", clusterReplicas)
	case errors.Is(err, nats.ErrNoResponders), errors.Is(err, jetstream.ErrJetStreamNotEnabled), errors.Is(err, jetstream.ErrNoStreamResponse):
		remedy = "check that a server runs with -js and still has simfleet's streams"
	case code != 0:
		remedy = "see the server's log"
	}
	return fmt.Errorf("JetStream has failed for %v (%v); %s", patience, err, remedy)
}

// essential matches the permission errors that leave a request without an answer. A fleet works without
// the roll call.
var essential = regexp.MustCompile(`(?i)publish to "(\$JS\.API|\$KV|\$O|simfleet\.work)\.|subscription to "_INBOX\.`)

// onError takes the errors that the server sends apart from any answer.
func (b *Broker) onError(_ *nats.Conn, _ *nats.Subscription, err error) {
	if errors.Is(err, nats.ErrPermissionViolation) && essential.MatchString(err.Error()) {
		b.deny(fmt.Errorf("%w; allow this user the subjects that docs/reference/fleet.md lists", err))
		return
	}
	b.note(err.Error())
}
