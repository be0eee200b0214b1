// Package etcd stores meeting records on an etcd cluster instead of in a file,
// so that several machines can write one record.
//
// Importing the package registers the "etcd://" scheme in data.Places. The user
// interface works through a [Keeper], which pairs the cluster with a local copy.
// All consensus is left to etcd. This package defines the layout of the keys,
// and handles retries, conflicts and the drafts of machines that have failed.
//
//	thuky/1/meeting/ID                the head: record length, last hash and summary
//	thuky/1/log/ID/0000000057/0       an encoded event; a long one has several parts
//	thuky/1/draft/ID/KEY/MACHINE/0    one machine's draft
//	thuky/1/setting/KEY/0             a setting that all machines share
//	thuky/1/machine/MACHINE           a registered machine's answer to a ping
//	thuky/1/call                      the latest ping
//
// A record ends where its head says. Log keys beyond that are uncommitted.
//
// The package may import meeting, data and their sub-packages. It is optional,
// so apart from tests only package main may import it.
package etcd
