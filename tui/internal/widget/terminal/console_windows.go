package terminal

import "golang.org/x/sys/windows"

// hasConsoleWindow reports whether the program's window has the class of the
// classic console. Other terminals run the console behind a window of another
// class. WT_SESSION cannot be used instead, because it is not set when the
// program is started by a double click.
func hasConsoleWindow() bool {
	window, _, _ := windows.NewLazySystemDLL("kernel32.dll").NewProc("GetConsoleWindow").Call()
	var class [64]uint16
	n, err := windows.GetClassName(windows.HWND(window), &class[0], int32(len(class)))
	return err == nil && windows.UTF16ToString(class[:n]) == "ConsoleWindowClass"
}

var setThreadExecutionState = windows.NewLazySystemDLL("kernel32.dll").NewProc("SetThreadExecutionState")

// StayAwake resets the idle timers that turn off the display and put the
// computer to sleep. It leaves no setting behind, so it must be called
// repeatedly.
func StayAwake() {
	const system, display = 1, 2
	_, _, _ = setThreadExecutionState.Call(system | display) // there is no fallback if this fails
}
