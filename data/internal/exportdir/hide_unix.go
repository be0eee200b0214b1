//go:build unix

package exportdir

// hide does nothing, because the dot that starts [ManifestName] hides the file.
func hide(string) {}
