package store

import (
	"crypto/rand"
	"strings"

	"go.etcd.io/bbolt"

	"thuky/meeting/lazy"
)

// identityKey is the key of the database's identity, a random string stored
// with a checksum. The identity distinguishes the backups of two databases with
// the same file name on one USB stick. A copy of the file has the same
// identity.
var identityKey = []byte("identity")

var identityPattern = lazy.Regexp(`^[a-z2-7]{10}$`)

// NewIdentity returns a random database identity: 10 base-32 characters, or 50
// bits.
func NewIdentity() string { return strings.ToLower(rand.Text()[:10]) }

// writeIdentity stores the identity of the database.
func writeIdentity(tx *bbolt.Tx, identity string) error {
	return tx.Bucket(programBucket).Put(identityKey, addChecksum(programBucket, identityKey, []byte(identity)))
}

// readIdentity returns the stored identity, or "" if it is corrupt or the
// database predates identities.
func readIdentity(tx *bbolt.Tx) string {
	b := tx.Bucket(programBucket)
	if b == nil {
		return ""
	}
	value, ok := stripChecksum(programBucket, identityKey, b.Get(identityKey))
	if !ok || !identityPattern().Match(value) {
		return ""
	}
	return string(value)
}

// cacheIdentity reads the database's random ID into s.identity, because the ID
// is still needed if the file becomes unreadable. The caller must hold s.mu or
// have exclusive access to s.
func (s *Store) cacheIdentity() error {
	return s.catchPanics(func() error {
		return s.db.View(func(tx *bbolt.Tx) error {
			s.identity = readIdentity(tx)
			return nil
		})
	})
}

// Identify assigns a random ID to a database from an older version, which has
// none. It does nothing if the database already has one, or if its file was
// moved or overwritten; see [Store.InPlace].
func (s *Store) Identify() error {
	if s.Identity() != "" || s.InPlace() != nil {
		return nil
	}
	identity := NewIdentity()
	if err := s.update(func(tx *bbolt.Tx) error { return writeIdentity(tx, identity) }); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.identity = identity
	return nil
}

// Identity returns the random string that identifies the database and its
// copies. It returns "" for a database that predates identities, until Identify
// is called.
func (s *Store) Identity() string {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.identity
}

// IsIdentity reports whether text has the form of a database identity.
func IsIdentity(text string) bool { return identityPattern().MatchString(text) }
