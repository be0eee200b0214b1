// Package profiles loads and saves the voting rules that the user can choose from.
package profiles
