package handover

import (
	"archive/zip"
	"encoding/json"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/internal/exportdir"
)

// maxManifestSize is the size limit in bytes for a received manifest.
const maxManifestSize = 1 << 20

// addManifest adds the checksums and contents with which the named documents were exported, so that the
// recipient too can tell generated documents from edited ones.
func addManifest(z *zip.Writer, documentDir string, names []string) error {
	manifest := exportdir.ReadManifest(documentDir)
	maps.DeleteFunc(manifest, func(key, _ string) bool { return !slices.Contains(names, fileOf(key)) })
	if len(manifest) == 0 {
		return nil
	}
	content, err := json.Marshal(manifest)
	if err != nil {
		return err
	}
	return addContent(z, documentsDir+exportdir.ManifestName, content)
}

// fileOf returns the name of the file whose checksum, content or event has the given key in a manifest.
func fileOf(key string) string {
	return strings.TrimPrefix(strings.TrimPrefix(key, exportdir.ContentPrefix), exportdir.EventPrefix)
}

// unpackManifest adds to the manifest of documentDir the documents that are about to be unpacked
// from the ZIP folder dir. It drops every other checksum: an untrusted file must
// not mark the recipient's own documents as generated, because an export would replace them.
func unpackManifest(files []*zip.File, dir, documentDir string) error {
	packed := map[string]*zip.File{}
	for _, f := range files {
		packed[f.Name] = f
	}
	manifest := readManifest(packed[dir+exportdir.ManifestName])
	maps.DeleteFunc(manifest, func(key, _ string) bool {
		name := fileOf(key)
		return packed[dir+name] == nil || name != filepath.Base(name) || fileExists(filepath.Join(documentDir, name))
	})
	if len(manifest) == 0 {
		return nil
	}

	if err := disk.MakeFolder(documentDir); err != nil {
		return fault.MakingFolder(documentDir, err)
	}
	own := exportdir.ReadManifest(documentDir)
	maps.DeleteFunc(own, func(key, _ string) bool { return manifest[fileOf(key)] != "" })
	maps.Copy(own, manifest)
	return fault.Writing(documentDir, own.Write(documentDir))
}

// readManifest returns the manifest in f. It returns nil if f is nil or unreadable, so that
// every document counts as edited.
func readManifest(f *zip.File) (manifest exportdir.Manifest) {
	if f == nil {
		return nil
	}
	if content, err := readEntry(f, maxManifestSize); err != nil || json.Unmarshal(content, &manifest) != nil {
		return nil
	}
	return manifest
}
