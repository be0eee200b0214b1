package store

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"thuky/data/disk"
	"thuky/data/regular"
	"thuky/meeting"
)

const (
	// minCachedBytes is the total size of meeting records at which a database
	// starts to cache their summaries. A smaller database is read quickly
	// enough without a cache.
	minCachedBytes = 256 << 10
	// maxCacheBytes bounds how much of a cache file is read.
	maxCacheBytes = 64 << 20
	// cacheLifetime is how long a cache file stays after it was last written.
	cacheLifetime = 180 * 24 * time.Hour
)

// A cacheKey identifies the exact contents of a record. See recordKey.
type cacheKey [sha256.Size]byte

// A summaryCache holds the Overviews of one database between runs.
//
// The file is a JSON object that maps meeting IDs to encrypted entries. Each
// entry is encrypted with the cacheKey of its record. A stale or damaged entry
// therefore fails to decrypt and counts as missing. It also means that no names
// stay behind when a meeting is deleted or its database leaves the computer.
type summaryCache struct {
	path    string            // empty if the user has no cache folder
	loaded  map[string][]byte // the entries in the file
	current map[string][]byte // the entries that get found valid or put added
	changed bool
}

// A cacheEntry is one meeting's entry in the summary cache, before encryption.
type cacheEntry struct {
	Summary     fullSummary
	MemberNames []string `json:",omitempty"`
}

// fullSummary is meeting.Summary without the tags that hide fields from JSON.
// The conversions stop compiling if the two types diverge.
type fullSummary struct {
	ID, Title          string
	Year               int
	State              meeting.Phase
	Units, Events      int
	Organisation, City string
	Start              time.Time
	Locale             meeting.Locale
	Settings           meeting.Settings
}

// buildID returns a string that differs between builds of the program.
var buildID = sync.OnceValue(func() string {
	info, ok := debug.ReadBuildInfo()
	if ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "vcs.modified", Value: "false"}) {
		return info.Main.Version + fmt.Sprint(info.Settings) // The settings include the commit.
	}
	if path, err := os.Executable(); err == nil {
		if file, err := os.Stat(path); err == nil {
			return fmt.Sprint(file.Size(), file.ModTime().UnixNano())
		}
	}
	return NewIdentity() // The build is unknown, so trust no earlier run.
})

// loadCache reads the summary cache of the database. Copies of a database share
// its identity, and so its cache. An unreadable file yields an empty cache.
func (s *Store) loadCache() *summaryCache {
	c := &summaryCache{current: map[string][]byte{}}
	dir, err := os.UserCacheDir()
	if err != nil {
		return c
	}
	identity := s.Identity()
	if identity == "" {
		identity = meeting.Hash(sha256.Sum256([]byte(s.path))).Short()
	}
	c.path = filepath.Join(dir, "thuky", "summaries", identity+".json")
	file, err := regular.Open(c.path)
	if err != nil {
		return c
	}
	defer func() { _ = file.Close() }()
	_ = json.NewDecoder(io.LimitReader(file, maxCacheBytes)).Decode(&c.loaded) // get checks each entry.
	return c
}

// get returns the Overview of the meeting id, if the cache has one for key.
func (c *summaryCache) get(id string, key cacheKey) (Overview, bool) {
	aead, err := key.cipher()
	if err != nil {
		return Overview{}, false
	}
	plain, err := aead.Open(nil, nil, c.loaded[id], nil)
	var entry cacheEntry
	if err != nil || json.Unmarshal(plain, &entry) != nil {
		return Overview{}, false
	}
	c.current[id] = c.loaded[id]
	return Overview{meeting.Summary(entry.Summary), entry.MemberNames}, true
}

// put adds the Overview of the meeting id to the cache, unless it cannot be
// encoded.
func (c *summaryCache) put(id string, key cacheKey, o Overview) {
	aead, err := key.cipher()
	if err != nil {
		return
	}
	plain, err := json.Marshal(cacheEntry{fullSummary(o.Summary), o.MemberNames})
	if err != nil {
		return
	}
	c.current[id] = aead.Seal(nil, nil, plain, nil)
	c.changed = true
}

// save replaces the file with the current entries, if they differ from it. If
// several programs save at once, the last one wins.
func (c *summaryCache) save() error {
	unchanged := !c.changed && len(c.current) == len(c.loaded)
	if c.path == "" || unchanged {
		return nil
	}
	content, err := json.Marshal(c.current)
	if err != nil {
		return err
	}
	dir := filepath.Dir(c.path)
	if err := disk.MakeFolder(dir); err != nil {
		return err
	}
	removeExpiredCaches(dir)
	return disk.Write(c.path, disk.Holding(content), disk.Rename)
}

// removeExpiredCaches deletes the files in dir that are older than cacheLifetime.
// Their databases may no longer exist.
func removeExpiredCaches(dir string) {
	files, _ := os.ReadDir(dir) // A file that stays is harmless.
	for _, file := range files {
		if info, err := file.Info(); err == nil && time.Since(info.ModTime()) > cacheLifetime {
			_ = os.Remove(filepath.Join(dir, file.Name()))
		}
	}
}

// cipher returns an AES-256-GCM cipher that uses this key and random nonces.
func (key cacheKey) cipher() (cipher.AEAD, error) {
	block, err := aes.NewCipher(key[:])
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}
