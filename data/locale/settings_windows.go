package locale

import (
	"cmp"
	"unsafe"

	"golang.org/x/sys/windows"

	"thuky/data/internal/sandbox"
)

var (
	kernel32 = windows.NewLazySystemDLL("kernel32.dll")
	user32   = windows.NewLazySystemDLL("user32.dll")

	procLocaleName      = kernel32.NewProc("GetUserDefaultLocaleName")
	procGeoName         = kernel32.NewProc("GetUserDefaultGeoName") // since Windows 10
	procKeyboardLayouts = user32.NewProc("GetKeyboardLayoutList")
)

// systemSettings returns the display languages, the regional format, the region
// and the keyboard language. A setting is empty if it is unavailable.
func systemSettings() []string {
	if sandbox.Active() {
		return nil
	}

	languages, _ := windows.GetUserPreferredUILanguages(windows.MUI_LANGUAGE_NAME)
	return append(languages, callStringProc(procLocaleName), callStringProc(procGeoName), keyboardLanguage())
}

// displayLanguage returns the first display language, such as en-GB, or "" if it
// is unavailable.
func displayLanguage() string {
	if sandbox.Active() {
		return ""
	}

	languages, _ := windows.GetUserPreferredUILanguages(windows.MUI_LANGUAGE_NAME)
	return cmp.Or(languages...)
}

// callStringProc calls a Windows function that writes a name into a buffer, and
// returns the name. It returns "" if the function does not exist.
func callStringProc(proc *windows.LazyProc) string {
	var buf [85]uint16 // LOCALE_NAME_MAX_LENGTH
	if proc.Find() != nil {
		return ""
	}
	_, _, _ = proc.Call(uintptr(unsafe.Pointer(&buf[0])), uintptr(len(buf)))
	return windows.UTF16ToString(buf[:])
}

// keyboardLanguage returns "vi" if any keyboard has a Vietnamese layout or
// input language, and "" otherwise.
func keyboardLanguage() string {
	const vietnamese = 0x042a
	var layouts [64]uintptr
	if procKeyboardLayouts.Find() != nil {
		return ""
	}
	n, _, _ := procKeyboardLayouts.Call(uintptr(len(layouts)), uintptr(unsafe.Pointer(&layouts[0])))
	for _, layout := range layouts[:n] {
		if language, device := uint16(layout), uint16(layout>>16); language == vietnamese || device == vietnamese {
			return "vi"
		}
	}
	return ""
}
